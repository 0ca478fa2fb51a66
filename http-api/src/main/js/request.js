// SPDX-License-Identifier: Apache-2.0
import { address } from './address.js';
import { SluiceError } from './error.js';
/** @import { Credentials } from '../resources/io/sluice/http/web/sluice.js' */

const NO_ROUTE = new Set(['NOTHING_HERE', 'WRONG_METHOD', 'HTTP_404', 'HTTP_405']);

/**
 * If the path of `url` is no prefix, the request goes to the root.
 *
 * @param {typeof globalThis.fetch} fetch
 * @param {string | URL} url
 * @param {string} path
 * @param {Record<string, any>} query
 * @param {Credentials | undefined} credentials
 * @param {RequestInit & { headers?: Record<string, string> }} request
 * @param {(answer: any, response: Response) => unknown} [isExpected] tells Sluice's success from that of a proxy
 */
export async function call(fetch, url, path, query, credentials, request, isExpected = () => true) {
  const target = new URL(address(url, 'http', path));
  for (const [name, value] of Object.entries(query)) target.searchParams.set(name, value);
  const headers = { ...request.headers };
  if (credentials) {
    const { user, password, token } = /** @type {Record<string, any>} */ (credentials);
    headers.authorization = token
      ? `Bearer ${typeof token === 'function' ? await token() : token}`
      : `Basic ${btoa(String.fromCharCode(...new TextEncoder().encode(`${user}:${password}`)))}`;
  }
  const response = await fetch(target, { method: 'POST', ...request, headers });
  const answer = await response.json().catch(() => null) ?? {};
  if (response.ok) {
    if (isExpected(answer, response)) return answer;
    const source = response.redirected ? `a redirect to ${response.url.split('?')[0]}` : target.host;
    throw new SluiceError('PROTOCOL_ERROR', `${source} answered ${response.status}, but not as Sluice does`);
  }
  const code = answer.type?.split(':').pop().replaceAll('-', '_').toUpperCase() ?? `HTTP_${response.status}`;
  if (NO_ROUTE.has(code) && target.pathname !== path) {
    return call(fetch, new URL('/' + target.search, target), path, query, credentials, request, isExpected);
  }
  throw new SluiceError(code, answer.detail ?? response.statusText);
}
