// SPDX-License-Identifier: Apache-2.0
/** The cluster: its nodes, and which node has and leads what. */
import { consoleOf } from './api.js';
import { RATE, SIZE } from './axis.js';
import { bytes, count, plural } from './format.js';
import { h, link, mark, renew, s, say, Table, tabsOf } from './dom.js';
import { failureLine } from './forms.js';
import { differing, nodeDetails } from './node-details.js';
import { Pager } from './pager.js';
import { Plot } from './plot.js';
import { duration, readable } from './readable.js';
import { isRestricted, may } from './rights.js';
import { samples } from './samples.js';
import { verdict } from './verdict.js';

const CHIPS_MAX = 256;
/** Topics in trouble on one page of the map. Their names must fit into an address (`sluice.http.uri.max.bytes`). */
const TROUBLED_PAGE = 25;
/** The node names no more topics in trouble. */
const TROUBLED_MAX = 1_000;
const BAR = 100;

/** Topics on one page of the map. */
const PAGE = 50;
export const TABS = [['#/', 'Overview'], ['#/transactions', 'Transactions'], ['#/mqtt', 'MQTT clients'],
  ['#/backups', 'Backups']];

export function cluster() {
  const facts = h('dl', { class: 'facts' });
  const nodes = h('div', { class: 'nodes' });
  const health = verdict();
  const series = { rate: samples.series('rate'), bytes: samples.series('bytes') };
  const plots = [new Plot('New records in all topics', series.rate, RATE), new Plot('Size of all topics on disk, leaders only', series.bytes, SIZE)];
  const map = h('div');
  const differences = h('div');
  const different = h('section', { hidden: true }, h('h2', null, 'Settings that differ between nodes'), differences);
  const note = h('p', { class: 'note' });
  const pager = new Pager();
  const failure = failureLine();
  let tables;
  let columns = '';
  const room = {
    title: 'Cluster',
    element: h('div', null, h('h1', null, 'Cluster'), tabsOf('Cluster', TABS, '#/'), health.element, facts, h('div', { class: 'plots' }, plots.map((plot) => plot.element)),
      h('section', null, h('h2', null, 'Nodes'), nodes),
      h('section', null, h('div', { class: 'line' }, h('h2', null, 'Leaders and replicas'), legend()), failure.element, map, h('div', { class: 'line' }, note, pager.element)), different),
    update() {
      if (!samples.cluster) return;
      const describes = may('DESCRIBE', samples.session);
      const sums = samples.totals();
      // each of these goes through all partitions, and the figures at the top should not wait for the nodes' details
      const known = { totals: sums, nodeDetails: describes && (sums.value || sums.error ? nodeDetails() : {}), history: describes && samples.history({}, series) };
      health.update(known);
      const totals = known.totals.value;
      const details = (known.nodeDetails && known.nodeDetails.value?.nodes) || [];
      if (totals) showFacts(facts, totals);
      renew(nodes, samples.nodes.map((entry) => {
        const told = details.find((each) => each.node === entry.node);
        return { ...entry, leads: told?.leads, replicas: told?.replicas, details: shown(told), controls: entry.node === samples.cluster.controller };
      }), node);
      plots.forEach((plot) => plot.update());
      const ids = samples.nodes.map((entry) => entry.node);
      if (columns !== ids.join()) {
        columns = ids.join();
        tables = { map: mapOf(ids), differences: differencesOf(ids) };
        map.replaceChildren(tables.map.element);
        differences.replaceChildren(tables.differences.element);
      }
      const { value: page, error } = totals ? mapPage(totals, pager.cursor) : samples.topics({ limit: PAGE });
      failure.tell(error);
      if (page) {
        tables.map.update(page.topics);
        pager.update(page.next);
      }
      tables.differences.update(differing(details));
      different.hidden = !differing(details).length;
      say(note, [isRestricted() && `${may('DESCRIBE', samples.session) ? 'The map' : 'This page'} covers only the topics on which you have rights.`,
        totals?.troubled.length >= TROUBLED_MAX && `Only ${count(TROUBLED_MAX)} of the topics in trouble come first; the others are in their place by name.`].filter(Boolean).join(' '));
    },
    close: () => plots.forEach((plot) => plot.close()),
  };
  return room;
}

/**
 * The map has the topics in trouble first, and then all topics by name.
 * @param {{ troubled: string[] }} totals
 * @param {string | number} [cursor] the place among the topics in trouble, or the name behind which the page begins
 * @returns {import('./samples.js').Answer}
 */
function mapPage({ troubled }, cursor = 0) {
  if (typeof cursor === 'string') return samples.topics({ after: cursor, limit: PAGE });
  const end = cursor + TROUBLED_PAGE;
  const names = troubled.slice(cursor, end);
  if (!names.length) return samples.topics({ limit: PAGE });
  const first = samples.topicsNamed(names);
  const rest = end < troubled.length ? { value: { topics: [], next: end } } : samples.topics({ limit: PAGE });
  if (!first.value || !rest.value) return { error: first.error ?? rest.error };
  const worstFirst = names.flatMap((name) => first.value.topics.filter((topic) => topic.name === name));
  return { value: { topics: [...worstFirst, ...rest.value.topics.filter((topic) => !names.includes(topic.name))], next: rest.value.next }, error: first.error ?? rest.error };
}

/** In the form in which it is shown, so that a node is drawn again only when that changes. @param {import('./node-details.js').Details} [details] */
function shown(details) {
  if (!details?.version) return null;
  const { version, uptimeSeconds, disk } = details;
  const part = (size) => Math.round((size / disk.total) * BAR);
  return {
    facts: [uptimeSeconds < 60 ? 'just started' : `up ${duration(Math.floor(uptimeSeconds / 60) * 60_000)}`, `version ${version}`],
    disk: disk.total ? { logs: bytes(disk.logs), other: bytes(Math.max(0, disk.total - disk.free - disk.logs)), free: bytes(disk.free), total: bytes(disk.total), used: part(disk.total - disk.free), own: part(disk.logs), full: disk.free < disk.total / 10 } : { logs: bytes(disk.logs) },
  };
}

/** Topics and partitions as the other pages show them, and the internal ones beside them: nodes count both. */
function showFacts(facts, totals) {
  const { cluster: about, nodes } = samples;
  const live = nodes.filter((node) => node.live).length;
  const withInternal = (own, total) => (total > own ? `${count(own)} + ${count(total - own)} internal` : count(own));
  const atLeast = totals.counted < totals.partitions ? '≥ ' : '';
  const entries = [
    ['Nodes', live === nodes.length ? count(live) : `${live} of ${nodes.length}`, live < nodes.length && 'bad'],
    ['Topics', withInternal(totals.topics, about.topics)],
    ['Partitions', withInternal(totals.partitions, about.partitions)],
    ['Records', atLeast + count(totals.records)],
    ...(totals.tier ? [['Tiered', atLeast + bytes(totals.tier.bytes)], ['Pending upload', atLeast + bytes(totals.tier.pendingBytes)]] : []),
    ['Without leader', count(totals.leaderless), totals.leaderless > 0 && 'bad'],
    ['Under-replicated', count(totals.underReplicated), totals.underReplicated > 0 && 'warn'],
    ...(about.partitionsSharingRacks ? [['Sharing racks', count(about.partitionsSharingRacks), 'warn']] : []),
    ['Cluster id', about.id],
  ];
  renew(facts, entries, ([name, value, kind]) => h('div', null, h('dt', null, name), h('dd', { class: kind }, value)));
}

function node(entry) {
  const state = !entry.live ? ['bad', 'offline'] : entry.draining ? ['warn', 'draining'] : ['good', 'online'];
  const address = [h('span', { class: 'mono' }, entry.kafka), entry.rack && ` · rack ${entry.rack}`];
  if (entry.live && entry.http && !entry.answers) address.push(' · ', h('a', { href: consoleOf(entry) }, 'console'));
  if (entry.live && may('DESCRIBE_CONFIGS', samples.session)) address.push(' · ', h('a', { href: `#/nodes/${entry.node}`, 'aria-label': `Settings of node ${entry.node}` }, 'settings'));
  return h('article', { class: 'node' },
    h('h3', null, h('span', { class: `dot ${state[0]}`, 'aria-hidden': 'true' }), `Node ${entry.node}`, entry.controls && h('span', { class: 'tag' }, 'controller'),
      entry.answers && h('span', { class: 'tag' }, 'this node')),
    h('p', null, address),
    h('p', null, [state[1], ...(entry.live && entry.details ? entry.details.facts : [])].join(' · ')),
    entry.leads != null && h('p', null, `leads ${plural(entry.leads, 'partition')} · ${plural(entry.replicas, 'replica')}`),
    entry.live && entry.details && disk(entry.details.disk));
}

/** The logs of the node, whatever else is on the disk, and what is free. */
function disk({ logs, other, free, total, used, own, full }) {
  return h('div', { class: 'disk' },
    total && s('svg', { viewBox: `0 0 ${BAR} 1`, preserveAspectRatio: 'none', 'aria-hidden': 'true' }, s('rect', { class: 'used', width: used, height: 1 }), s('rect', { class: 'logs', width: own, height: 1 })),
    h('p', null, h('span', { class: 'of-logs' }, `${logs} of logs`), total && h('span', { class: 'of-others' }, `${other} used otherwise`), total && h('span', { class: full && 'bad' }, `${free} of ${total} free`)));
}

function legend() {
  const entry = (kind, text) => h('span', null, h('i', { class: `chip ${kind}`, 'aria-hidden': 'true' }), text);
  return h('p', { class: 'legend', 'aria-hidden': 'true' }, entry('leads', 'leader'), entry('', 'replica'), entry('late', 'not in sync'), entry('away', 'node offline'));
}

/** A row a setting, a column a node. */
function differencesOf(ids) {
  const cell = (id) => ({ name, values }) => {
    const value = values.get(id);
    return value ? readable(name, value) ?? value : '–';
  };
  return new Table([{ title: 'Setting', kind: 'mono', cell: ({ name }) => name }, ...ids.map((id) => ({ title: `Node ${id}`, cell: cell(id) }))],
    { key: ({ name }) => name, caption: 'Settings that differ between nodes' });
}

/** A row a topic, a column a node, in each the partitions that the node has. */
function mapOf(ids) {
  return new Table([
    { title: 'Topic', kind: 'named', cell: topicLink },
    ...ids.map((id) => ({ title: `Node ${id}`, kind: 'chips', cell: (topic, before) => chips(topic, id, before) })),
  ], { key: (topic) => topic.name, caption: 'Leaders and replicas of all partitions', empty: () => (isRestricted() ? 'You have no rights on any topic.' : 'No topics yet.') });
}

/** The chips do not show that a partition has no leader. */
function topicLink(topic, before) {
  const anchor = link(before, `#/topics/${encodeURIComponent(topic.name)}/partitions`, topic.name);
  mark(anchor, 'data-trouble', topic.leaderless > 0 && `${count(topic.leaderless)} without leader`);
  return anchor;
}

function chips(topic, id, before) {
  const box = before ?? h('div');
  const here = topic.partitions.filter((partition) => partition.replicas.includes(id) || partition.leader === id);
  const isWell = (partition) => Number(partition.leader != null && ['leads', ''].includes(kind(partition, id).name));
  // what is cut off must not be the trouble
  if (here.length > CHIPS_MAX) here.sort((a, b) => isWell(a) - isWell(b));
  const wanted = here.slice(0, CHIPS_MAX).map((partition) => ({ text: String(partition.partition), ...kind(partition, id) }));
  const key = JSON.stringify([wanted, here.length]);
  if (box.key === key) return box;
  box.key = key;
  box.replaceChildren(...wanted.map(({ text, name, title }) => h('span', { class: `chip ${name}`, title: `${topic.name}-${text}: ${title}` }, text, h('span', { class: 'hidden' }, ` ${title}`))));
  if (here.length > CHIPS_MAX) box.append(`and ${here.length - CHIPS_MAX} more`);
  mark(box, 'class', 'many');
  return box;
}

function kind(partition, id) {
  if (partition.offline.includes(id)) return { name: 'away', title: 'replica on an offline node' };
  if (partition.leader === id) return { name: 'leads', title: 'leader' };
  if (partition.inSync && !partition.inSync.includes(id)) return { name: 'late', title: 'replica that is not in sync' };
  return { name: '', title: 'replica' };
}
