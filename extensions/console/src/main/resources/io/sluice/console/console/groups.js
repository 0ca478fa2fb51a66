// SPDX-License-Identifier: Apache-2.0
/** A consumer group or a streams group, and how far behind it is. */
import { RECORDS, TIME } from './axis.js';
import { count, plural, seconds, time } from './format.js';
import { h, link, mark, say, Table } from './dom.js';
import { deleteGroup, resetOffsets } from './group-forms.js';
import { lagOf, pageOf } from './lag.js';
import { mapLink } from './navigation.js';
import { Pager } from './pager.js';
import { Plot } from './plot.js';
import { may, notFound } from './rights.js';
import { samples } from './samples.js';
import { streamsParts } from './streams-group.js';

const PAGE = 200;

export function group(name) {
  const gone = h('p', { class: 'info', hidden: true });
  const facts = h('p', { class: 'note' });
  const series = { lag: samples.series(`lag ${name}`), lagSeconds: samples.series(`seconds ${name}`) };
  const plots = [new Plot('Lag in records', series.lag, RECORDS), new Plot('Time lag', series.lagSeconds, TIME)];
  const pager = new Pager();
  const offsets = new Table([
    { title: 'Topic', kind: 'named', sort: (offset) => offset.topic, cell: (offset, before) => link(before, `#/topics/${encodeURIComponent(offset.topic)}`, offset.topic) },
    { title: 'Partition', sort: (offset) => offset.partition, cell: (offset) => String(offset.partition) },
    { title: 'Offset', hint: 'The next record that the group reads', kind: 'number', sort: (offset) => offset.offset, cell: (offset) => count(offset.offset) },
    { title: 'End', hint: 'High watermark of the partition', kind: 'number wide', sort: (offset) => offset.end, cell: (offset) => count(offset.end) },
    { title: 'Lag', kind: 'number', sort: (offset) => offset.lag, cell: (offset) => count(offset.lag) },
    { title: 'Time lag', kind: 'number', sort: (offset) => offset.lagSeconds, cell: (offset) => seconds(offset.lagSeconds) },
    { title: 'Committed at', kind: 'wide', sort: (offset) => offset.committed, cell: (offset) => time(offset.committed) },
  ], { key: (offset) => `${offset.topic} ${offset.partition}`, caption: 'Committed offsets', empty: 'The group has not committed any offsets.' });
  const members = memberTable();
  const consumers = h('section', null, h('h2', null, 'Members'), members.element);
  const streams = streamsParts();
  const reset = h('button', { type: 'button', onclick: () => resetOffsets(name, [...new Set(samples.group(name).value.offsets.map((offset) => offset.topic))]) }, 'Reset offsets…');
  const remove = h('button', { type: 'button', class: 'danger', onclick: () => deleteGroup(name) }, 'Delete group…');
  const busy = h('p', { class: 'note' });
  const inside = h('div', null, streams.statuses, h('div', { class: 'plots' }, plots.map((plot) => plot.element)),
    h('section', null, h('div', { class: 'line' }, h('h2', null, 'Offsets'), h('div', { class: 'tools' }, busy, reset, remove)), offsets.element, pager.element),
    consumers, streams.sections);
  return {
    title: name,
    section: 'groups',
    element: h('div', null, h('p', { class: 'crumbs' }, h('a', { href: '#/groups' }, 'Groups'), ' /'), h('div', { class: 'line' }, h('h1', { class: 'mono' }, name), h('div', { class: 'line' }, facts, mapLink('group', name))), gone, inside),
    update() {
      if (!samples.cluster) return;
      const { value: entry, error } = samples.group(name);
      if (entry?.type === 'share') location.replace(pageOf(entry));
      const problem = error?.message ?? entry?.problem ?? entry?.topologyProblem ?? (entry === null ? notFound('group', name) : null);
      gone.hidden = !problem;
      say(gone, problem ?? '');
      mark(inside, 'hidden', !entry?.offsets);
      if (!entry?.offsets) return;
      say(facts, [`${entry.type} protocol`, entry.state, entry.assignor, plural(entry.members.length, 'member'), `lag ${lagOf(entry).text}`].filter(Boolean).join(' · '));
      samples.history({ group: name }, series);
      plots.forEach((plot) => plot.update());
      const start = Number(pager.cursor ?? 0);
      offsets.update(entry.offsets, [start, start + PAGE]);
      pager.update(start + PAGE < entry.offsets.length ? start + PAGE : undefined);
      mark(consumers, 'hidden', Boolean(entry.topology));
      members.update(entry.topology ? [] : entry.members);
      streams.update(entry);
      const active = entry.members.length > 0;
      reset.disabled = active || !entry.offsets.length;
      remove.disabled = active;
      reset.hidden = !may('READ', entry);
      remove.hidden = !may('DELETE', entry);
      say(busy, active && !(reset.hidden && remove.hidden) ? 'Stop all members to change the group.' : '');
    },
    close: () => plots.forEach((plot) => plot.close()),
  };
}

export function memberTable() {
  return new Table([
    { title: 'Client', kind: 'named', sort: (member) => member.clientId, cell: (member) => member.clientId },
    { title: 'Host', kind: 'wide', sort: (member) => member.host, cell: (member) => member.host?.replace(/^\//, '') },
    { title: 'Reads', cell: (member) => reads(member.assigned) },
    { title: 'Member', kind: 'wide mono', cell: (member) => member.instanceId ?? member.id },
  ], { key: (member) => member.id, caption: 'Members', empty: 'No active members.' });
}

/** `orders 0, 1`, from whatever form the assignment has. */
function reads(assigned) {
  if (!assigned) return '–';
  const entries = Array.isArray(assigned) ? assigned.map((each) => [each.topic, each.partitions ?? [each.partition]]) : Object.entries(assigned);
  return entries.map(([topic, partitions]) => `${topic} ${[partitions].flat().join(', ')}`).join('; ') || 'nothing';
}
