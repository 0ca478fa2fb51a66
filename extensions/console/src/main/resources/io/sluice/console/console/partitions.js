// SPDX-License-Identifier: Apache-2.0
/** A topic's partitions, and how its records and size change. */
import { RATE, SIZE } from './axis.js';
import { bytes, count } from './format.js';
import { h, link, renew, say, Table } from './dom.js';
import { Pager } from './pager.js';
import { Plot } from './plot.js';
import { samples } from './samples.js';
import { totalBytes } from './tier.js';

const PAGE = 200;

/** A column of sizes. `of` reads a partition or the sums of a topic. @param {string} title @param {string} hint @param {(part: any) => number} of */
const size = (title, hint, of) => ({ title, hint, kind: 'number', sort: of, cell: (/** @type {any} */ part) => bytes(of(part)) });
const LOCAL = size('Local', 'On the disk of the leader', (part) => part.bytes);
const SIZES = [
  LOCAL,
  size('Tiered', 'In the object store, whether or not it is still on disk', (part) => part.tier?.bytes),
  size('Pending', 'Not uploaded yet: only complete segments are', (part) => part.tier?.pendingBytes),
];
const TOTAL = size('Total size', 'Tiered and pending', (topic) => totalBytes(topic.tier));
const TIERED = [
  { title: 'Local start', hint: 'Records below this offset are read from the object store', kind: 'number wide', sort: (partition) => partition.offsets?.localStart, cell: (partition) => count(partition.offsets?.localStart) },
  ...SIZES,
];

export function partitions(name) {
  const series = { rate: samples.series(`rate ${name}`), bytes: samples.series(`bytes ${name}`) };
  const plots = [new Plot('New records', series.rate, RATE), new Plot('Size on disk', series.bytes, SIZE)];
  const pager = new Pager();
  const note = h('p', { class: 'note' });
  const sizes = h('dl', { class: 'facts', hidden: true });
  const tables = [false, true].map((tiered) => tableOf(name, tiered));
  let table = tables[0];
  return {
    element: h('div', null, sizes, h('div', { class: 'plots' }, plots.map((plot) => plot.element)), table.element, h('div', { class: 'line' }, note, pager.element)),
    update(topic) {
      if (!topic) return;
      samples.history({ topic: name }, series);
      plots.forEach((plot) => plot.update());
      sizes.hidden = !topic.tier;
      renew(sizes, topic.tier ? [TOTAL, ...SIZES].map(({ title, hint, cell }) => [title, hint, cell(topic)]) : [],
        ([title, hint, value]) => h('div', null, h('dt', null, h('span', { class: 'hint', title: hint }, title)), h('dd', null, value)));
      const fitting = tables[topic.tier ? 1 : 0];
      if (fitting !== table) table.element.replaceWith(fitting.element);
      table = fitting;
      const start = Number(pager.cursor ?? 0);
      table.update(topic.partitions, [start, start + PAGE]);
      pager.update(start + PAGE < topic.partitions.length ? start + PAGE : undefined);
      say(note, topic.unknown ? `The leaders of ${topic.unknown} of ${topic.partitions.length} partitions did not answer: their offsets and sizes are missing.` : '');
    },
    close: () => plots.forEach((plot) => plot.close()),
  };
}

/** @param {string} name of the topic @param {boolean} tiered */
function tableOf(name, tiered) {
  const place = (partition, before) => link(before, `#/topics/${encodeURIComponent(name)}/records/${partition.partition}`, String(partition.partition));
  return new Table([
    { title: 'Partition', sort: (partition) => partition.partition, cell: place },
    { title: 'Leader', hint: 'The node that takes new records', sort: (partition) => partition.leader, cell: (partition) => partition.leader ?? 'none' },
    { title: 'Replicas', hint: 'The nodes that store the partition', kind: 'wide', cell: (partition) => partition.replicas.join(', ') + (sharesRack(partition) ? ' (share a rack)' : '') },
    { title: 'In sync', hint: 'The nodes that have all committed records', cell: inSync },
    { title: 'Epoch', hint: 'Leader epoch: grows with each change of the leader', kind: 'number wide', sort: (partition) => partition.epoch, cell: (partition) => count(partition.epoch) },
    { title: 'Start', hint: 'Log start: the first offset that is still stored', kind: 'number wide', sort: (partition) => partition.offsets?.start, cell: (partition) => count(partition.offsets?.start) },
    { title: 'Committed', hint: 'High watermark: all records below this offset are replicated', kind: 'number', sort: (partition) => partition.offsets?.highWatermark, cell: (partition) => count(partition.offsets?.highWatermark) },
    { title: 'Stable', hint: 'Last stable offset: records below it belong to no open transaction', kind: 'number wide', sort: (partition) => partition.offsets?.lastStable, cell: (partition) => count(partition.offsets?.lastStable) },
    ...(tiered ? TIERED : [{ ...LOCAL, title: 'Size' }]),
  ], { key: (partition) => partition.partition, caption: 'Partitions', sorted: { column: 0, down: false } });
}

function inSync(partition) {
  if (!partition.inSync) return '–';
  return partition.inSync.length < partition.replicas.length ? `${partition.inSync.join(', ') || 'none'} (behind: ${partition.replicas.filter((id) => !partition.inSync.includes(id)).join(', ')})` : partition.inSync.join(', ');
}

/** Whether the replicas are in fewer racks than they could be. Nodes without a rack count as one rack. */
function sharesRack(partition) {
  const racks = (nodes) => new Set(nodes.map((node) => node.rack ?? '')).size;
  const used = racks(samples.nodes.filter((node) => partition.replicas.includes(node.node)));
  return used < Math.min(partition.replicas.length, racks(samples.nodes.filter((node) => !node.draining)));
}
