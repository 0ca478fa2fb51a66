// SPDX-License-Identifier: Apache-2.0
/** Changes of the page that follow a request. The user may have left meanwhile, and must not be pulled back. */
import { h } from './dom.js';

/** @param {'topic' | 'group' | 'connector' | 'query'} kind @param {string} name */
export const mapPage = (kind, name) => `#/map/${kind}/${encodeURIComponent(name)}`;

/** @param {'topic' | 'group'} kind @param {string} name */
export const mapLink = (kind, name) => h('a', { href: mapPage(kind, name) }, 'Show on the map');

/** The address changes a moment before the page does. */
let shownAddress = location.hash;
addEventListener('hashchange', () => (shownAddress = location.hash));

/** Whether the user is still at this element. @param {Element} element */
export const isShown = (element) => element.isConnected && location.hash === shownAddress;

/** Opens another page, unless the user has left the element. @param {Element} element @param {string} hash */
export function goFrom(element, hash) {
  if (isShown(element)) location.hash = hash;
}

/** Changes the address of the page that has this element, without opening it again. @param {Element} element @param {string} hash */
export function rewrite(element, hash) {
  if (!isShown(element)) return;
  history.replaceState(null, '', hash);
  shownAddress = location.hash;
}
