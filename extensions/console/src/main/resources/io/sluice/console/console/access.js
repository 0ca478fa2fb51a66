// SPDX-License-Identifier: Apache-2.0
/** The page Access: who may do what, and how much. The console loads this file, and with it the tabs, when the page is first opened. */
import { acls } from './acls.js';
import { denials } from './denials.js';
import { h, say, tabsOf } from './dom.js';
import { quotas } from './quotas.js';
import { may } from './rights.js';
import { samples } from './samples.js';
import { users } from './users.js';

/** @typedef {{ list: import('./list.js').List, note: string, top?: HTMLElement, create?: { text: string, right: string, open: () => void } }} Tab */

/** With the right on the cluster that each needs. @type {[string, string, (address: URLSearchParams) => Tab, string][]} */
const TABS = [['users', 'Users', users, 'DESCRIBE'], ['acls', 'ACLs', acls, 'DESCRIBE'], ['quotas', 'Quotas', quotas, 'DESCRIBE_CONFIGS'], ['denials', 'Why denied?', denials, 'ALTER']];

/** @param {string | undefined} tab @param {URLSearchParams} address */
export function page(tab, address) {
  const [chosen, , make, right] = TABS.find(([id]) => id === tab) ?? TABS[0];
  const { list, note, top, create } = make(address);
  const button = h('button', { type: 'button', class: 'main', 'aria-keyshortcuts': 'n', hidden: true, onclick: () => create.open() }, create?.text);
  const refusal = h('p', { class: 'info', hidden: true });
  const inside = h('div', { hidden: true }, top, h('div', { class: 'line' }, h('p', { class: 'note' }, note), h('div', { class: 'tools' }, list.search, button)), list.element);
  return {
    title: 'Access',
    element: h('div', null, h('h1', null, 'Access'), tabsOf('Access', TABS.map(([id, text]) => [`#/access/${id}`, text]), `#/access/${chosen}`), refusal, inside),
    update() {
      if (!samples.cluster) return;
      inside.hidden = !may(right, samples.session);
      say(refusal, `You need the right ${right} on the cluster to see this.`).hidden = !inside.hidden;
      button.hidden = !create || !may(create.right, samples.session);
      if (!inside.hidden) list.update();
    },
    keys: { n: () => button.hidden || create.open() },
    close() {},
  };
}
