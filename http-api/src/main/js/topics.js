// SPDX-License-Identifier: Apache-2.0
/** @import { SubscribeOptions } from '../resources/io/sluice/http/web/sluice.js' */

/**
 * @template {Pick<SubscribeOptions, 'topic' | 'topics'>} T
 * @param {T} options
 * @param {string} usage
 */
export function withTopics(options, usage) {
  const topics = options?.topics ?? [options?.topic];
  if (!topics[0]) throw new TypeError(`which topic? ${usage}`);
  return { ...options, topics };
}
