/* SPDX-License-Identifier: Apache-2.0 */
/** Work queues: share groups for WebSocket, server-sent events and REST. See docs/guides/queues.md. */
package io.sluice.queues.api;
