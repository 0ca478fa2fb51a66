// SPDX-License-Identifier: Apache-2.0
/** All settings of a node. */
import { h } from './dom.js';
import { settings } from './settings.js';

/** @param {string} id */
export const node = (id) => ({
  title: `Node ${id}`,
  section: 'cluster',
  element: h('div', null, h('p', { class: 'crumbs' }, h('a', { href: '#/' }, 'Cluster'), ' /'), h('h1', null, `Node ${id}`), settings('node', `v1/nodes/${encodeURIComponent(id)}/configs`, () => [])),
  update() {},
  close() {},
});
