// SPDX-License-Identifier: Apache-2.0
/** The rates that users, clients and addresses may use on each node. */
import { textField } from './acls.js';
import { call } from './api.js';
import { announce, choice, dialog, field, h } from './dom.js';
import { bytes } from './format.js';
import { asked, formOf, rowButtons } from './forms.js';
import { List } from './list.js';
import { written } from './readable.js';
import { may } from './rights.js';
import { samples } from './samples.js';

/** An empty name is the default. @typedef {{ user: string | null, clientId: string | null, ip: string | null, rates: Record<string, number> }} Quota */

const PARTS = { user: 'user', clientId: 'client id', ip: 'address' };
const SIZE = 'Such as "5 MiB", or bytes';
/** @type {{ key: string, title: string, hint: string, format: (rate: number) => string }[]} */
const RATES = [
  { key: 'producer_byte_rate', title: 'Writes', hint: `Per second. ${SIZE}`, format: (rate) => `${bytes(rate)}/s` },
  { key: 'consumer_byte_rate', title: 'Reads', hint: `Per second. ${SIZE}`, format: (rate) => `${bytes(rate)}/s` },
  { key: 'request_percentage', title: 'Request time', hint: 'In percent of one thread', format: (rate) => `${rate} %` },
  { key: 'controller_mutation_rate', title: 'Partition changes', hint: 'Partitions created or deleted per second', format: (rate) => `${rate}/s` },
  { key: 'connection_creation_rate', title: 'Connections', hint: 'New connections per second', format: (rate) => `${rate}/s` },
];

/** @param {Quota} quota */
const nameOf = (quota) => Object.entries(PARTS).filter(([part]) => quota[part] !== null).map(([part, noun]) => (quota[part] === '' ? `each ${noun} by default` : `${noun} ${quota[part]}`)).join(' with ');

/** @type {{ cell: (quota: Quota, before: Element) => any, [more: string]: any }[]} */
const COLUMNS = [
  { title: 'For', kind: 'named', cell: nameOf },
  ...RATES.map(({ key, title, format }) => ({ title, kind: 'whole labelled', cell: (/** @type {Quota} */ { rates }) => (key in rates ? format(rates[key]) : '') })),
  { title: 'Actions', cell: (_, before) => (may('ALTER_CONFIGS', samples.session) ? rowButtons(before, { 'Change…': change, 'Remove…': remove }) : '') },
];

/** @param {URLSearchParams} address @returns {import('./access.js').Tab} */
export const quotas = (address) => ({
  list: new List(COLUMNS, address, { path: 'v1/quotas', member: 'quotas', noun: 'quota', caption: 'Quotas', stacked: true, key: ({ user, clientId, ip }) => JSON.stringify([user, clientId, ip]), empty: () => 'No quotas yet. Every client may use all that a node has.' }),
  note: 'A quota counts on each node by itself. A client above it is slowed down.',
  create: { text: 'New quota', right: 'ALTER_CONFIGS', open: () => change() },
});

/** @param {Quota} quota */
async function send(quota) {
  await call('PATCH', 'v1/quotas', quota);
  samples.look();
}

/** @param {Quota} quota */
const remove = (quota) => asked('Remove the quota', 'Remove', `The limits for ${nameOf(quota)} end.`, () => send({ ...quota, rates: Object.fromEntries(Object.keys(quota.rates).map((key) => [key, null])) }));

/** @param {Quota} [quota] missing for a new one */
function change(quota) {
  const kind = choice('kind', { user: 'a user', clientId: 'a client id', 'user clientId': 'a user with a client id', ip: 'an address' });
  const names = Object.entries(PARTS).map(([part, noun]) => ({ part, element: field(`Name of the ${noun}`, textField(part, '', false), `Empty for each ${noun} without a quota of its own`) }));
  const rates = RATES.map(({ key, title, hint }) => ({ key, element: field(title, textField(key, quota?.rates[key]?.toString(), false), hint) }));
  const typed = (/** @type {{ element: HTMLElement }} */ { element }) => element.querySelector('input').value.trim();
  function showKind() {
    names.forEach(({ part, element }) => (element.hidden = !kind.value.split(' ').includes(part)));
    const isAddress = quota ? quota.ip !== null : kind.value === 'ip';
    rates.forEach(({ key, element }) => (element.hidden = isAddress !== (key === 'connection_creation_rate')));
  }
  /** What is no number goes to the node as it is, which says what it wants. @param {{ key: string, element: HTMLElement }} rate */
  function valueOf(rate) {
    const text = rate.key.includes('byte') ? written('rate.bytes', typed(rate).replace(/\/s$/, '')) : typed(rate);
    return text === '' ? null : Number.isFinite(Number(text)) ? Number(text) : text;
  }
  async function save() {
    // an empty field of a new quota must not remove one that the entity has already
    const chosen = rates.filter((rate) => !rate.element.hidden && (quota || typed(rate))).map((rate) => [rate.key, valueOf(rate)]);
    if (!chosen.length) throw new Error('Enter at least one limit.');
    const entity = quota ?? /** @type {any} */ (Object.fromEntries(names.map((name) => [name.part, name.element.hidden ? null : typed(name)])));
    await send({ ...entity, rates: Object.fromEntries(chosen) });
    announce('The quota was saved.');
  }
  kind.addEventListener('change', showKind);
  showKind();
  dialog(quota ? `Quota for ${nameOf(quota)}` : 'New quota',
    formOf(save, [...(quota ? [] : [field('For', kind), ...names.map(({ element }) => element)]), h('div', { class: 'two rates' }, rates.map(({ element }) => element))], h('button', { class: 'main' }, 'Save')));
}
