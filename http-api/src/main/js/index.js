// SPDX-License-Identifier: Apache-2.0
/**
 * Subscriptions, tables, work queues, SQL queries and producing, for browsers and Node 26 or newer. The protocol is
 * described in docs/reference/websocket.md, and the types in sluice.d.ts.
 */
export { SluiceError } from './error.js';
export { position, produce } from './produce.js';
export { query } from './query.js';
export { queue } from './queue.js';
export { subscribe } from './subscription.js';
export { table } from './table.js';
