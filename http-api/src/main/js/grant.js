// SPDX-License-Identifier: Apache-2.0
import { SluiceError } from './error.js';
/** @import { Credentials, GrantSource, ProduceOptions } from '../resources/io/sluice/http/web/sluice.js' */

/** A grant may expire or be revoked on its way, so a 401 is final only after this many in a row. */
export const GRANT_ATTEMPTS = 3;
const GRANT_MS = 10_000;

/**
 * Rejects with `NO_GRANT` if another call may help, and else with `UNAUTHORIZED`.
 *
 * @param {GrantSource} source
 * @param {AbortSignal} [signal] ends the wait
 * @returns {Promise<string>}
 */
export async function newGrant(source, signal) {
  let grant, timer, abort;
  try {
    grant = await Promise.race([source(), new Promise((resolve, reject) => {
      timer = setTimeout(reject, GRANT_MS, `no answer in ${GRANT_MS} ms`);
      signal?.addEventListener('abort', abort = () => reject(signal.reason));
    })]);
  } catch (cause) {
    throw new SluiceError('NO_GRANT', `the grant function failed: ${cause?.message ?? cause}`);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', abort);
  }
  if (grant === null) throw new SluiceError('UNAUTHORIZED', 'the grant function returned null');
  if (/^sluice-grant\.[\w.-]+$/.test(grant)) return grant;
  throw new SluiceError('NO_GRANT', 'the grant function did not return a grant');
}

/**
 * Sends a request with its login. No grant is kept, because the page's user may change between two requests.
 *
 * @template T
 * @param {ProduceOptions} options
 * @param {(credentials?: Credentials) => Promise<T>} send
 */
export async function withLogin({ grant: source, credentials }, send) {
  if (!source) return send(credentials);
  for (let attempt = 1; ; attempt++) {
    let token;
    try {
      token = await newGrant(source);
      return await send({ token });
    } catch (error) {
      const renewable = error?.code === (token ? 'UNAUTHORIZED' : 'NO_GRANT');
      if (!renewable || attempt === GRANT_ATTEMPTS) throw error;
      if (!token) await new Promise((resolve) => setTimeout(resolve, 100 * attempt));
    }
  }
}
