// SPDX-License-Identifier: Apache-2.0
/** The users that are stored in the cluster. */
import { call, segment, withQuery } from './api.js';
import { announce, dialog, field, h, link, mark } from './dom.js';
import { confirmed, formOf, rowButtons } from './forms.js';
import { List } from './list.js';
import { may } from './rights.js';
import { samples } from './samples.js';

/** @typedef {{ user: string, mechanisms: string[], superUser?: boolean }} User */

const pathOf = (/** @type {string} */ user) => `v1/users/${segment(user, 'security user')}`;

/** @type {{ cell: (user: User, before: Element) => any, [more: string]: any }[]} */
const COLUMNS = [
  { title: 'User', hint: 'Select one to see its ACLs', kind: 'named', cell: nameOf },
  { title: 'Logs in with', cell: ({ mechanisms }) => mechanisms.join(', ') },
  { title: 'Actions', cell: (_, before) => (may('ALTER', samples.session) ? rowButtons(before, { 'Set password…': ({ user }) => setPassword(user), 'Delete…': remove }) : '') },
];

/** @param {URLSearchParams} address @returns {import('./access.js').Tab} */
export const users = (address) => ({
  list: new List(COLUMNS, address, { path: 'v1/users', member: 'users', noun: 'user', caption: 'Users', stacked: true, key: ({ user }) => user, empty: () => 'No users yet. "sluice security init" secures a cluster and creates the first.' }),
  note: 'Users with a password in the cluster. Those with a certificate or a token need no entry.',
  create: { text: 'New user', right: 'ALTER', open: () => setPassword() },
});

/** @param {User} entry @param {Element} before */
function nameOf({ user, superUser }, before) {
  const anchor = link(before, withQuery('#/access/acls', { search: `User:${user}` }), user);
  mark(anchor, 'data-tag', superUser && 'super user');
  return anchor;
}

/** @param {string} [user] missing for a new one */
function setPassword(user) {
  const name = h('input', { type: 'text', name: 'user', required: true, autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false' });
  const [password, again] = ['password', 'again'].map((id) => h('input', { type: 'password', name: id, required: true, autocomplete: 'new-password' }));
  async function save() {
    if (password.value !== again.value) throw new Error('The two passwords differ.');
    const chosen = user ?? name.value.trim();
    // the same request would replace the password of somebody who has this name
    const taken = !user && (await call('GET', withQuery('v1/users', { search: chosen, limit: 1_000 }))).users.some((/** @type {User} */ each) => each.user === chosen);
    if (taken) throw new Error(`The user "${chosen}" exists already.`);
    await call('PUT', pathOf(chosen), { password: password.value });
    announce(user ? `${chosen} has a new password.` : `The user ${chosen} was created.`);
    samples.look();
  }
  dialog(user ? `Set the password of ${user}` : 'New user', h('p', { class: 'note' }, user ? 'Its sessions in browsers end.' : 'A new user has no rights until an ACL gives it some.'),
    formOf(save, [!user && field('Name', name), field('Password', password), field('The same again', again)], h('button', { class: 'main' }, user ? 'Set password' : 'Create user')));
}

/** @param {User} entry */
const remove = ({ user }) => confirmed(`Delete ${user}`, user, 'Delete user', [h('p', null, 'Its sessions end, and its connectors and queries stop working. Its rights are removed; denials and quotas remain.')], async () => {
  await call('DELETE', pathOf(user));
  samples.look();
});
