// SPDX-License-Identifier: Apache-2.0

/**
 * `url` is a node or its WebSocket, and may have a prefix.
 *
 * @param {string | URL} url
 * @param {'http' | 'ws'} scheme
 */
export function address(url, scheme, path = '') {
  const made = new URL(url, globalThis.location?.href);
  made.protocol = scheme + (/^(https|wss):$/.test(made.protocol) ? 's:' : ':');
  if (path) made.pathname = made.pathname.replace(/(\/v1\/(subscribe|produce))?\/*$/, '') + path;
  return made.href;
}

/**
 * A client must not leave TLS or its proxy.
 *
 * @param {string} current
 * @param {string} named
 */
export function mayFollow(current, named) {
  return (named.startsWith('wss:') || !current.startsWith('wss:')) && named.endsWith(new URL(current).pathname);
}
