// SPDX-License-Identifier: Apache-2.0
/** The pages of Connect. The console loads this file, and with it all the others, when the first of them is opened. */
import { newConnector } from './connector-forms.js';
import { connectorList } from './connector-list.js';
import { connector } from './connector.js';
import { h } from './dom.js';

await new Promise((onload, onerror) => document.head.append(h('link', { rel: 'stylesheet', href: 'console/connectors.css', onload, onerror })));

/**
 * @param {string} section the first part of the address
 * @param {string} [name] of a connector or a mirror
 * @param {string} [tab]
 */
export function page(section, name, tab) {
  if (section === 'new-connector') return newConnector();
  return name ? connector(name, section === 'mirrors', tab) : connectorList();
}
