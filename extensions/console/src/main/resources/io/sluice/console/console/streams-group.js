// SPDX-License-Identifier: Apache-2.0
/** The parts of a group's page that only a streams group has. */
import { h, mark, renew, Table } from './dom.js';

/** Partition numbers by subtopology. @typedef {Record<string, number[]>} Tasks */
/**
 * @typedef {{ id: string, clientId: string, host: string, processId: string, endpoint: string | null,
 *   instanceId: string | null, activeTasks: Tasks, standbyTasks: Tasks }} Member
 * @typedef {{ id: string, sources: string[], repartitionSources: string[], repartitionSinks: string[],
 *   changelogs: string[] }} Subtopology
 * @typedef {{ code: string, detail: string }} Status
 */

/** @type {Record<string, string>} */
const ADVICE = {
  MISSING_SOURCE_TOPICS: 'No task runs until you create the source topics.',
  INCORRECTLY_PARTITIONED_TOPICS: 'No task runs, because the numbers of partitions do not fit.',
  MISSING_INTERNAL_TOPICS: 'No task runs yet. If this lasts, the log of the application says why.',
  SHUTDOWN_APPLICATION: 'The application is shutting down.',
  ASSIGNMENT_DELAYED: 'The group waits for more members.',
};

export function streamsParts() {
  const statuses = h('section', { role: 'status' });
  const members = memberTable();
  const topology = topologyTable();
  const sections = [
    h('section', null, h('h2', null, 'Members'), members.element),
    h('section', null, h('h2', null, 'Topology'), topology.element),
  ];
  return {
    statuses,
    sections,
    /** @param {{ members: Member[], topology?: Subtopology[], statuses?: Status[] }} group of any type */
    update(group) {
      sections.forEach((section) => mark(section, 'hidden', !group.topology));
      mark(statuses, 'hidden', !group.statuses?.length);
      renew(statuses, group.statuses ?? [], statusLine);
      members.update(group.topology ? group.members : []);
      topology.update(group.topology ?? []);
    },
  };
}

/** @param {Status} status */
function statusLine({ code, detail }) {
  const kind = code === 'ASSIGNMENT_DELAYED' ? 'info' : 'problem';
  return h('p', { class: kind }, h('strong', null, ADVICE[code] ?? code), ' ', detail);
}

function memberTable() {
  /** @type {{ cell: (member: Member) => string, sort?: (member: Member) => string, [more: string]: any }[]} */
  const columns = [
    { title: 'Client', kind: 'named', sort: (member) => member.clientId, cell: clientName },
    { title: 'Process', hint: 'The instance of the application', kind: 'named', cell: (member) => member.processId },
    { title: 'Host', kind: 'wide', cell: (member) => member.host.replace(/^\//, '') },
    { title: 'Endpoint', hint: 'Where it answers queries', kind: 'wide', cell: (member) => member.endpoint ?? '–' },
    { title: 'Active tasks', kind: 'named labelled', cell: (member) => taskNames(member.activeTasks) },
    { title: 'Standby tasks', kind: 'named labelled', cell: (member) => taskNames(member.standbyTasks) },
  ];
  const sorted = { column: 0, down: false };
  const empty = 'No active members.';
  return new Table(columns, { key: ({ id }) => id, caption: 'Tasks of the members', sorted, empty, stacked: true });
}

function topologyTable() {
  /** @param {string} title @param {(subtopology: Subtopology) => string[]} topics */
  const column = (title, topics) => ({
    title,
    kind: 'named labelled',
    cell: (/** @type {Subtopology} */ subtopology, /** @type {Element} */ before) => links(before, topics(subtopology)),
  });
  return new Table([
    { title: 'Subtopology', kind: 'labelled', cell: (/** @type {Subtopology} */ { id }) => id },
    column('Reads', ({ sources, repartitionSources }) => [...sources, ...repartitionSources]),
    column('Repartitions to', ({ repartitionSinks }) => repartitionSinks),
    column('Changelogs', ({ changelogs }) => changelogs),
  ], { key: ({ id }) => id, caption: 'Topology', stacked: true });
}

/** @param {Member} member */
const clientName = ({ clientId, instanceId }) => (instanceId ? `${clientId} (instance ${instanceId})` : clientId);

/** Kafka Streams names its tasks like this in logs and folders. @param {Tasks} tasks */
function taskNames(tasks) {
  return Object.entries(tasks).flatMap(([id, numbers]) => numbers.map((number) => `${id}_${number}`)).join(', ') || '–';
}

/** @param {Element | null} before @param {string[]} topics */
function links(before, topics) {
  if (!topics.length) return null;
  const list = before ?? h('div');
  renew(list, topics, (/** @type {string} */ topic) =>
    h('div', null, h('a', { href: `#/topics/${encodeURIComponent(topic)}` }, topic)));
  return list;
}
