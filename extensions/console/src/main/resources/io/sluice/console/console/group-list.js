// SPDX-License-Identifier: Apache-2.0
/** Lists of groups and queues: all of them, or those that read a topic. */
import { RECORDS } from './axis.js';
import { h, link, mark, say } from './dom.js';
import { count, rate, seconds } from './format.js';
import { LATE_SECONDS, pageOf } from './lag.js';
import { List } from './list.js';
import { trend } from './plot.js';
import { createQueue } from './queue-form.js';
import { isRestricted } from './rights.js';
import { samples } from './samples.js';

/**
 * @typedef {{ group: string, type: string, state: string, members: number | null, partitions: number, counted: number, lag: number | null, lagSeconds: number | null, rate: number | null,
 *   lags: number[] | null }} Row
 */

/** @param {URLSearchParams} address @param {() => string} empty @param {string} [topic] */
function listOf(address, empty, topic) {
  /** @type {{ cell: (group: Row, before: Element) => any, [more: string]: any }[]} */
  const columns = [
    { title: 'Group', by: 'name', kind: 'named', cell: (group, before) => link(before, pageOf(group), group.group) },
    { title: 'Type', by: 'type', hint: 'classic and consumer are the two protocols of consumer groups; a share group is a work queue; a streams group is a Kafka Streams application', kind: 'wide', cell: (group) => group.type },
    { title: 'State', by: 'state', kind: 'wide', cell: stateOf },
    { title: 'Members', by: 'members', hint: topic && 'Members that read this topic now', kind: 'number', cell: (group) => count(group.members) },
    { title: 'Rate', by: 'rate', hint: 'Records that it commits per second', kind: 'number wide', cell: (group) => rate(group.rate) },
    { title: 'Lag', by: 'lag', hint: 'Records that the group has not consumed yet, including transaction markers. For a queue: the records that no worker holds', kind: 'number', cell: lagText },
    { title: 'Time lag', by: 'lag_seconds', hint: 'Age of the oldest of these records', kind: 'number', cell: age },
    { title: 'Last hour', kind: 'wide plotted', cell: (group, before) => trend(before, list.page.times, group.lags, RECORDS, `Lag over time, now ${lagText(group)} records`) },
  ];
  const list = new List(columns, address, {
    path: 'v1/overview/groups', member: 'groups', noun: 'group', caption: 'Groups', key: (group) => group.group, empty, query: { topic }, note: () => topic && 'Readers without a group are not listed.',
  });
  return list;
}

/** @param {Row} group */
const lagText = ({ type, lag, counted, partitions }) => (lag === null ? count(lag) : `${counted < partitions ? '≥ ' : ''}${count(lag)}${type === 'share' ? ' waiting' : ''}`);

/** @param {Row} group @param {Element} before */
function age({ lagSeconds }, before) {
  const element = say(before ?? h('span'), seconds(lagSeconds));
  mark(element, 'class', lagSeconds > LATE_SECONDS && 'behind');
  return element;
}

/** @param {Row} group @param {Element} before */
function stateOf({ state }, before) {
  const element = say(before ?? h('span'), state);
  mark(element, 'class', state === 'NotReady' && 'behind');
  return element;
}

/** @param {URLSearchParams} address */
export function groups(address) {
  const list = listOf(address, () => (isRestricted() ? 'You have no rights on any group.' : 'No consumer groups yet. A group appears here when its first consumer joins.'));
  return {
    title: 'Groups',
    element: h('div', null, h('div', { class: 'line' }, h('h1', null, 'Groups'), h('div', { class: 'tools' }, list.search, h('button', { type: 'button', onclick: createQueue }, 'New queue'))), list.element),
    update: () => samples.cluster && list.update(),
    close() {},
  };
}

/** The tab of a topic. @param {string} topic @param {URLSearchParams} address */
export function consumers(topic, address) {
  const list = listOf(address, () => (list.page.missing.length ? 'None was found, but not all groups could be checked.' : 'No consumer group or queue reads this topic.'), topic);
  return { element: h('div', null, h('div', { class: 'tools' }, list.search), list.element), update: () => list.update(), close() {} };
}
