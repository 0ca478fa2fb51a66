// SPDX-License-Identifier: Apache-2.0
/** A share group as a work queue: what waits, what is being delivered, and what has failed. */
import { get, queuePath } from './api.js';
import { RECORDS } from './axis.js';
import { deadLetters } from './dead-letters.js';
import { h, link, renew, say, Table } from './dom.js';
import { count, moment, plural, seconds } from './format.js';
import { deleteGroup } from './group-forms.js';
import { memberTable } from './groups.js';
import { mapLink } from './navigation.js';
import { Plot } from './plot.js';
import { may } from './rights.js';
import { samples } from './samples.js';
import { settings } from './settings.js';

const FIGURES = [
  ['waiting', 'Waiting', 'Records that no worker holds'],
  ['inDelivery', 'In delivery', 'Records that a worker holds and has not acknowledged'],
  ['failed', 'Failed', 'Waiting records that were delivered before'],
  ['delayed', 'Delayed', 'Failed records whose next delivery is not due yet'],
];
const IMPORTANT = ['share.auto.offset.reset', 'share.delivery.count.limit', 'share.record.lock.duration.ms',
  'share.retry.backoff.ms', 'share.retry.backoff.max.ms',
  'errors.deadletterqueue.topic.name', 'errors.deadletterqueue.copy.record.enable'];

const RETRIES_MAX = 100;

/** @param {any[]} job its topic, partition and offset, or only a text */
const retryLink = ([topic, partition, offset]) => (offset === undefined ? h('span', null, topic)
  : h('a', { href: `#/topics/${encodeURIComponent(topic)}/records/${partition}/${offset}` }, `${topic}-${partition}, offset ${offset}`));

function partitionTable() {
  return new Table([
    { title: 'Topic', sort: (row) => row.topic, cell: (row, before) => link(before, `#/topics/${encodeURIComponent(row.topic)}`, row.topic) },
    { title: 'Partition', sort: (row) => row.partition, cell: (row) => `${row.partition}${row.error ? ' (no answer)' : ''}` },
    { title: 'Start', hint: 'All records before this offset are done', kind: 'number wide', sort: (row) => row.start, cell: (row) => count(row.start < 0 ? null : row.start) },
    ...FIGURES.map(([key, title, hint]) => ({
      title, hint, kind: key === 'delayed' ? 'number wide' : 'number',
      sort: (row) => row[key], cell: (row) => count(row[key]),
    })),
    {
      title: 'Next due', hint: 'When the first delayed record can be delivered again', kind: 'number wide',
      sort: (row) => row.nextDue ?? Infinity, cell: (row) => (row.nextDue ? moment(row.nextDue) : count(null)),
    },
  ], { key: (row) => `${row.topic} ${row.partition}`, caption: 'Partitions of the queue', empty: 'The queue gets its partitions when the first worker connects.' });
}

export function queue(/** @type {string} */ name) {
  const about = h('p', { class: 'note' });
  const problem = h('p', { class: 'info', hidden: true });
  const full = h('p', { class: 'info', hidden: true });
  const facts = h('dl', { class: 'facts' });
  const plotted = FIGURES.slice(0, 2).map(([key, title]) => ({ key, title, series: samples.series(`${key} ${name}`) }));
  const plots = plotted.map(({ title, series }) => new Plot(title, series, RECORDS));
  const partitions = partitionTable();
  const retryLinks = h('p', { class: 'chips' });
  const retries = h('section', { hidden: true }, h('h2', null, 'Jobs that wait for a retry'), retryLinks);
  const members = memberTable();
  const letters = deadLetters(name);
  const remove = h('button', { type: 'button', class: 'danger', onclick: () => deleteGroup(name) }, 'Delete group…');
  const configs = h('section', { hidden: true });
  const inside = h('div', { hidden: true }, full, facts, h('div', { class: 'plots' }, plots.map((plot) => plot.element)), h('section', null, h('h2', null, 'Partitions'), partitions.element), retries, letters.element,
    h('section', null, h('div', { class: 'line' }, h('h2', null, 'Members'), remove), members.element, h('p', { class: 'note' }, 'The HTTP and WebSocket workers of a node count as one member.')), configs);
  let asking = false;

  async function refresh() {
    const state = await get(queuePath(name));
    const atLeast = state.partitions.some((/** @type {{ error?: string }} */ row) => row.error) ? '≥ ' : '';
    inside.hidden = false;
    const backoff = `backoff ${seconds(state.backoffMs / 1000)} to ${seconds(state.backoffMaxMs / 1000)}`;
    const stopped = state.partitions.filter((/** @type {{ windowFull?: boolean }} */ row) => row.windowFull).length;
    say(full, `New records wait in ${plural(stopped, 'partition')}, because too many records are delayed `
      + '(sluice.share.window.records.max).').hidden = !stopped;
    say(about, ['share group', state.state, plural(state.members, 'member'), `lock ${seconds(state.lockMs / 1000)}`, `at most ${plural(state.deliveryLimit, 'delivery', 'deliveries')}`,
      ...(state.backoffMs ? [backoff] : [])].join(' · '));
    renew(facts, FIGURES.map(([key, title]) => [title, atLeast + count(state[key]), key === 'failed' && state.failed > 0 && 'warn']), ([title, value, kind]) => h('div', null, h('dt', null, title), h('dd', { class: kind }, value)));
    plotted.forEach(({ key, series }) => series.add(Date.now(), atLeast ? null : state[key]));
    plots.forEach((plot) => plot.update());
    partitions.update(state.partitions);
    const jobs = state.partitions.flatMap((/** @type {any} */ { topic, partition, retries: offsets = [] }) =>
      offsets.map((/** @type {number} */ offset) => [topic, partition, offset])).slice(0, RETRIES_MAX);
    const more = jobs.length < state.failed ? [[`and ${count(state.failed - jobs.length)} more`]] : [];
    renew(retryLinks, [...jobs, ...more], retryLink);
    retries.hidden = !jobs.length;
    remove.disabled = state.members > 0;
    letters.update(state.deadLetterTopic);
    configs.hidden = !state.configs;
    if (state.configs && !configs.firstChild) configs.append(h('h2', null, 'Settings'), ...settings('queue', queuePath(name), () => IMPORTANT));
  }

  return {
    title: name,
    section: 'groups',
    element: h('div', null, h('p', { class: 'crumbs' }, h('a', { href: '#/groups' }, 'Groups'), ' /'), h('div', { class: 'line' }, h('h1', { class: 'mono' }, name), h('div', { class: 'line' }, about, mapLink('group', name))), problem, inside),
    async update() {
      if (samples.problem || !samples.cluster) return;
      const group = samples.group(name).value;
      if (group?.members) samples.history({ group: name }, { lag: plotted[0].series, inDelivery: plotted[1].series });
      members.update(group?.members ?? []);
      remove.hidden = !may('DELETE', group);
      if (asking) return;
      asking = true;
      try {
        await refresh();
        problem.hidden = true;
      } catch (error) {
        say(problem, error.message).hidden = false;
        inside.hidden ||= error.status === 403 || error.status === 404;
      }
      asking = false;
    },
    close() {
      plots.forEach((plot) => plot.close());
      letters.close();
    },
  };
}
