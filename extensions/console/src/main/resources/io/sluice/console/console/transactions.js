// SPDX-License-Identifier: Apache-2.0
/** Open transactions, and those that hang. */
import { call } from './api.js';
import { TABS } from './cluster.js';
import { announce, h, link, mark, say, Table, tabsOf } from './dom.js';
import { LONG_OPEN_MS } from './findings.js';
import { count, seconds } from './format.js';
import { asked, rowButtons } from './forms.js';
import { List } from './list.js';
import { duration } from './readable.js';
import { isRestricted, may } from './rights.js';
import { samples } from './samples.js';

/** @typedef {{ transactionalId: string, producerId: number, state: string, started: number, timeoutMs: number, partitions: Record<string, number[]>, operations?: string[] }} Open */
/** @typedef {{ topic: string, partition: number, startOffset: number, producerId: number, started: number }} Hanging */

const TOPICS_MAX = 3;
const PARTITIONS_MAX = 8;

/** @param {URLSearchParams} address */
export function transactions(address) {
  /** @param {{ started: number }} each @param {Element} before */
  function age({ started }, before) {
    const ms = Math.max(0, list.page.time - started);
    const element = say(before ?? h('span'), seconds(ms / 1_000));
    mark(element, 'class', ms > LONG_OPEN_MS && 'behind');
    return element;
  }
  /** @type {{ cell: (each: Open, before: Element) => any, [more: string]: any }[]} */
  const columns = [
    { title: 'Transactional id', kind: 'named', cell: (each) => each.transactionalId },
    { title: 'Open for', kind: 'whole', cell: age },
    { title: 'Writes to', kind: 'named', cell: partitionsOf },
    { title: 'State', kind: 'wide', cell: (each) => each.state },
    { title: 'Timeout', hint: 'The broker aborts it after this time', kind: 'wide whole', cell: (each) => duration(each.timeoutMs) },
    { title: 'Producer id', kind: 'number wide', cell: (each) => String(each.producerId) },
    { title: 'Actions', cell: (each, before) => each.state === 'Ongoing' && may('WRITE', each) ? rowButtons(before, { 'Abort…': abort }) : '' },
  ];
  const list = new List(columns, address, {
    path: 'v1/transactions', member: 'transactions', noun: 'open transaction', caption: 'Open transactions', placeholder: 'Transactional id', stacked: true, key: (each) => each.transactionalId,
    empty: () => `No transaction is open${isRestricted() ? ' on which you have rights' : ''}.`,
  });
  /** @type {{ cell: (each: Hanging, before: Element) => any, [more: string]: any }[]} */
  const hangingColumns = [
    { title: 'Partition', kind: 'named', cell: (each, before) => link(before, `#/topics/${encodeURIComponent(each.topic)}/records/${each.partition}`, `${each.topic}-${each.partition}`) },
    { title: 'Open for', cell: age },
    { title: 'First offset', cell: (each) => count(each.startOffset) },
    { title: 'Producer id', kind: 'number wide', cell: (each) => String(each.producerId) },
    { title: 'Actions', cell: (_, before) => (may('ALTER', samples.session) ? rowButtons(before, { 'Abort…': abortHanging }) : '') },
  ];
  const table = new Table(hangingColumns, { key: (each) => `${each.topic} ${each.partition}`, caption: 'Hanging transactions', stacked: true });
  const hanging = h('section', { hidden: true }, h('h2', null, 'Hanging transactions'), h('p', { class: 'note' }, 'No coordinator knows these, so no timeout ends them.'), table.element);
  return {
    title: 'Transactions',
    section: 'cluster',
    element: h('div', null, h('h1', null, 'Cluster'), tabsOf('Cluster', TABS, '#/transactions'), hanging,
      h('div', { class: 'line' }, h('p', { class: 'note' }, 'The oldest come first. A read_committed consumer waits at the first record of an open transaction.'), list.search), list.element),
    update() {
      if (!samples.cluster) return;
      list.update();
      hanging.hidden = !list.page?.hanging.length;
      table.update(list.page?.hanging ?? []);
    },
    close() {},
  };
}

/** @param {Open} transaction */
function partitionsOf({ partitions }) {
  const cut = (/** @type {any[]} */ all, /** @type {number} */ most) => (all.length > most ? [...all.slice(0, most), `and ${count(all.length - most)} more`] : all);
  return cut(Object.entries(partitions).map(([topic, numbers]) => `${topic} ${cut(numbers, PARTITIONS_MAX).join(', ')}`), TOPICS_MAX).join('; ') || '–';
}

/** @param {string} path @param {object} body */
async function send(path, body) {
  await call('POST', `v1/transactions/${path}`, body);
  announce('The transaction was aborted.');
  samples.look();
}

/** @param {Open} transaction */
const abort = ({ transactionalId, started }) => asked(`Abort the transaction of ${transactionalId}`, 'Abort',
  'Its records and offsets are discarded. Its producer is fenced, and must be started again.', () => send('abort', { transactionalId, started }));

/** @param {Hanging} transaction */
const abortHanging = ({ topic, partition, startOffset }) => asked(`Abort the transaction in ${topic}-${partition}`, 'Abort',
  `Its records from offset ${count(startOffset)} on are discarded, and consumers go on.`, () => send('abort-hanging', { topic, partition, startOffset }));
