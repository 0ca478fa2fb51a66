// SPDX-License-Identifier: Apache-2.0
import { withLogin } from './grant.js';
import { call } from './request.js';
/** @import { NewRecord, PositionOptions, ProduceOptions } from '../resources/io/sluice/http/web/sluice.js' */

/**
 * Appends records to a topic over HTTP: `await produce(url, 'orders', [{ key: 'a', value: 'b' }])`. Resolves to what
 * the server answers, rejects with a `SluiceError` if it refused.
 *
 * @param {string | URL} url
 * @param {string} topic
 * @param {NewRecord[]} records
 * @param {ProduceOptions} [options]
 */
export async function produce(url, topic, records, options = {}) {
  const { query = {}, headers = {}, fetch = globalThis.fetch, signal } = options;
  const path = `/v1/topics/${encodeURIComponent(topic)}/records`;
  const request = {
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify({ records }),
    signal,
  };
  // A redirect can turn the request into a GET, so after one only the offsets prove a write.
  const isAcknowledged = (/** @type {any} */ answer, /** @type {Response} */ { redirected, status }) =>
    Array.isArray(answer.results) || (!redirected && status === 202 && String(query.acks) === '0');
  return withLogin(options, (credentials) => call(fetch, url, path, query, credentials, request, isAcknowledged));
}

/**
 * Where a named producer continues after a restart: `{ next, resend }`.
 *
 * @param {string | URL} url
 * @param {string} topic
 * @param {string} producer
 * @param {PositionOptions} [options]
 */
export async function position(url, topic, producer, options = {}) {
  const { from = 0, headers, fetch = globalThis.fetch, signal } = options;
  const path = `/v1/topics/${encodeURIComponent(topic)}/producer`;
  const request = { method: 'GET', headers, signal };
  return withLogin(options, (credentials) =>
    call(fetch, url, path, { name: producer, from }, credentials, request, (answer) => answer.next !== undefined));
}
