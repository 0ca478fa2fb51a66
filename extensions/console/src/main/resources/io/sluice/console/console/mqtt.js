// SPDX-License-Identifier: Apache-2.0
/** The MQTT sessions of the cluster. They are paged by client id, because a fleet may have a million. */
import { call, withQuery } from './api.js';
import { TABS } from './cluster.js';
import { announce, dialog, h, mark, say, Table, tabsOf } from './dom.js';
import { count, plural, seconds } from './format.js';
import { asked, failureLine, rowButtons } from './forms.js';
import { searchBox } from './list.js';
import { rewrite } from './navigation.js';
import { Pager } from './pager.js';
import { duration } from './readable.js';
import { may } from './rights.js';
import { samples } from './samples.js';

/**
 * @typedef {{ clientId: string, user: string, connected: boolean, since: number, node: number | null,
 *   address: string, listener: string, version: string, expirySeconds: number, subscriptions: number | null,
 *   waiting: boolean }} Client
 */
/** @typedef {{ time: number, total: number, connected: number, clients: Client[], next?: string }} Page */

const PATH = 'v1/mqtt/clients';
const SPECIAL_EXPIRIES = new Map([[0, 'at once'], [0xffff_ffff, 'never']]);

/** @param {URLSearchParams} address */
export function mqttClients(address) {
  let text = address.get('search') ?? '';
  /** @type {Page | undefined} */
  let page;
  const pager = new Pager();
  const failure = failureLine();
  const note = h('p', { class: 'note' });
  const search = searchBox('MQTT clients by their id', (typed) => {
    text = typed;
    rewrite(inside, withQuery('#/mqtt', { search: text }));
    pager.restart();
  }, 'Part of the client id');
  search.value = text;
  const howToStart = h('div', null,
    h('p', null, 'No MQTT client has a session. To accept clients, start a node with an MQTT port:'),
    h('p', null, h('code', null, 'sluice start --mqtt 127.0.0.1:1883')),
    h('p', null, 'Then connect one:'),
    h('p', null, h('code', null, "mosquitto_sub -i first -t '#'")));
  const table = new Table(columns(() => page.time), {
    key: (client) => client.clientId,
    caption: 'MQTT clients',
    stacked: true,
    empty: () => (text && page.total ? `No client id contains "${text}".` : howToStart),
  });
  const refusal = h('p', { class: 'info', hidden: true }, 'You need the right DESCRIBE on the cluster to see this.');
  const inside = h('div', { hidden: true }, h('div', { class: 'line' }, note, search),
    h('div', { class: 'parts' }, failure.element, table.element, pager.element));

  function update() {
    if (!samples.cluster) return;
    refusal.hidden = may('DESCRIBE', samples.session);
    inside.hidden = !refusal.hidden;
    if (inside.hidden) return;
    const { value, error } = samples.read(withQuery(PATH, { search: text, after: pager.cursor }));
    failure.tell(error);
    table.element.hidden = Boolean(error) && !page;
    if (!value) return;
    // The last sessions of the list have ended.
    if (pager.cursor && !value.clients.length) return pager.restart();
    page = value;
    table.update(page.clients);
    pager.update(page.next);
    const offline = page.total - page.connected;
    say(note, `${plural(page.total, 'session')}: ${count(page.connected)} connected, ${count(offline)} offline.`);
  }

  return {
    title: 'MQTT clients',
    section: 'cluster',
    element: h('div', null, h('h1', null, 'Cluster'), tabsOf('Cluster', TABS, '#/mqtt'), refusal, inside),
    update,
    close() {},
  };
}

/**
 * @param {() => number} now the node's time
 * @returns {{ cell: (client: Client, before: Element) => any, [more: string]: any }[]}
 */
const columns = (now) => [
  { title: 'Client id', kind: 'named', cell: (client) => client.clientId },
  { title: 'State', kind: 'whole', cell: (client, before) => stateOf(client, before, now()) },
  { title: 'User', kind: 'named', cell: (client) => client.user },
  { title: 'Node', kind: 'number wide', cell: (client) => count(client.node) },
  { title: 'Address', hint: 'Of its latest connection', kind: 'wide', cell: (client) => client.address },
  { title: 'Version', kind: 'wide', cell: ({ version, listener }) => version + (listener === 'mqtts' ? ', TLS' : '') },
  {
    title: 'Subscriptions', hint: 'Known only for sessions that outlive their connection', kind: 'number wide',
    cell: (client) => count(client.subscriptions),
  },
  {
    title: 'Expiry', hint: 'How long the session outlives its connection', kind: 'wide whole',
    cell: ({ expirySeconds }) => SPECIAL_EXPIRIES.get(expirySeconds) ?? duration(expirySeconds * 1_000),
  },
  {
    title: 'Actions',
    cell: (_, before) => rowButtons(before,
      { Filters: showFilters, ...(may('ALTER', samples.session) && { 'End session…': endSession }) }),
  },
];

/** @param {Client} client @param {Element} before @param {number} now */
function stateOf({ connected, since, waiting }, before, now) {
  const age = seconds(Math.max(0, now - since) / 1_000);
  const element = say(before ?? h('span'), `${connected ? 'connected' : 'offline'} for ${age}`);
  mark(element, 'data-tag', waiting && 'messages wait');
  return element;
}

/** @param {Client} client */
async function showFilters({ clientId }) {
  const note = h('p', { class: 'named' }, 'Asking its node…');
  const list = h('ul', { class: 'mono' });
  const close = h('button', { type: 'button', onclick: () => box.close() }, 'Close');
  const box = dialog('Filters', note, list, h('div', { class: 'buttons' }, close));
  try {
    const { total, filters } = await call('GET', withQuery('v1/mqtt/filters', { id: clientId }));
    const shown = total > filters.length ? ` These are the first ${count(filters.length)}.` : '';
    say(note, `The client "${clientId}" has ${plural(total, 'subscription')}.${shown}`);
    list.append(...filters.map((/** @type {string} */ filter) => h('li', null, filter)));
  } catch (error) {
    say(note, error.message);
  }
}

/** @param {Client} client */
function endSession({ clientId }) {
  const consequence = `The client "${clientId}" is disconnected, and loses its subscriptions and the messages that `
    + 'wait for it. Its will is published. It may connect again.';
  asked('End the session', 'End session', consequence, async () => {
    await call('DELETE', withQuery(PATH, { id: clientId }));
    announce('The session has ended.');
    samples.look();
  });
}
