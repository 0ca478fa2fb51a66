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
  return withLogin(options, (credentials) => call(fetch, url, path, query, credentials, request));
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
  return withLogin(options, (credentials) =>
    call(fetch, url, path, { name: producer, from }, credentials, { method: 'GET', headers, signal }));
}
