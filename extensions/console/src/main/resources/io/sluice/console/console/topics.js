// SPDX-License-Identifier: Apache-2.0
/** All topics, with their size, how fast they grow and how long they keep records. */
import { RATE } from './axis.js';
import { h, link, mark } from './dom.js';
import { bytes, count, rate } from './format.js';
import { List } from './list.js';
import { trend } from './plot.js';
import { duration } from './readable.js';
import { isRestricted } from './rights.js';
import { samples } from './samples.js';
import { sizeOf } from './tier.js';
import { createTopic } from './topic-forms.js';

/**
 * @typedef {{ name: string, internal: boolean, partitions: number, counted: number, replicas: number, records: number | null, bytes: number | null, rate: number | null, groups: number,
 *   tier?: import('./tier.js').Tier, compact?: boolean, retentionMs?: number, retentionBytes?: number, rates: number[] | null }} Row
 */

const pageOf = (/** @type {Row} */ topic) => `#/topics/${encodeURIComponent(topic.name)}`;

/** @param {URLSearchParams} address */
export function topics(address) {
  const first = h('p', null, 'No topics yet. ', h('button', { type: 'button', class: 'link', onclick: createTopic }, 'Create the first one.'));
  const create = h('button', { type: 'button', class: 'main', 'aria-keyshortcuts': 'n', onclick: createTopic }, 'New topic');
  const internal = h('input', { type: 'checkbox', checked: address.has('internal'), onchange: () => list.choose({ internal: internal.checked ? 'true' : '' }) });
  /** @type {{ cell: (topic: Row, before: Element) => any, [more: string]: any }[]} */
  const columns = [
    { title: 'Topic', by: 'name', kind: 'named', cell: nameOf },
    { title: 'Partitions', by: 'partitions', kind: 'number wide', cell: (topic) => count(topic.partitions) },
    { title: 'Replicas', by: 'replicas', kind: 'number wide', cell: (topic) => count(topic.replicas) },
    { title: 'Keeps', hint: 'Retention and compaction', kind: 'wide whole', cell: keeps },
    { title: 'Groups', by: 'groups', hint: 'Consumer groups and queues that read it', kind: 'number wide', cell: (topic, before) => (topic.groups ? link(before, `${pageOf(topic)}/consumers`, count(topic.groups)) : '0') },
    { title: 'Records', by: 'records', hint: 'Counted by offsets: a topic with compaction or transactions has fewer records', kind: 'number', cell: (topic) => atLeast(topic) + count(topic.records) },
    { title: 'Size', by: 'bytes', hint: 'On the disks of the leaders', kind: 'number', cell: (topic) => atLeast(topic) + sizeOf(topic) },
    { title: 'Rate', by: 'rate', hint: 'New records per second', kind: 'number', cell: (topic) => rate(topic.rate) },
    { title: 'Last hour', kind: 'wide plotted', cell: (topic, before) => trend(before, list.page.times, topic.rates, RATE, `Records per second over time, now ${rate(topic.rate)}`) },
  ];
  const list = new List(columns, address, {
    path: 'v1/overview/topics', member: 'topics', noun: 'topic', caption: 'Topics', key: (topic) => topic.name,
    empty: () => (isRestricted() ? 'You have no rights on any topic.' : first),
    note: (page) => page.topics.some(atLeast) && '≥: some partitions are missing from the sum, because their leader did not answer.',
  });
  list.view.internal = internal.checked ? 'true' : '';
  return {
    title: 'Topics',
    element: h('div', null, h('div', { class: 'line' }, h('h1', null, 'Topics'), h('div', { class: 'tools' }, h('label', { class: 'check' }, internal, 'Internal topics'), list.search, create)), list.element),
    update() {
      if (!samples.cluster) return;
      create.hidden = !samples.session.createsTopics;
      list.update();
    },
    keys: { n: () => create.hidden || createTopic() },
    close() {},
  };
}

/** @param {Row} topic @param {Element} before */
function nameOf(topic, before) {
  const anchor = link(before, pageOf(topic) + (topic.internal ? '/partitions' : ''), topic.name);
  mark(anchor, 'data-tag', (topic.internal && 'internal') || (topic.tier && 'tiered'));
  return anchor;
}

/** A sum over some of the partitions only is less than there is. @param {Row} topic */
const atLeast = ({ counted, partitions }) => (counted > 0 && counted < partitions ? '≥ ' : '');

/** @param {Row} topic */
function keeps({ compact, retentionMs, retentionBytes }) {
  if (compact === undefined) return '–';
  const limits = [retentionMs >= 0 && duration(retentionMs), retentionBytes >= 0 && `${bytes(retentionBytes)} a partition`].filter(Boolean).join(' or ');
  return [compact && 'compacted', limits].filter(Boolean).join(', ') || 'forever';
}
