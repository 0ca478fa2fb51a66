// SPDX-License-Identifier: Apache-2.0
/** What the pages know of connectors: `/v1/connectors`, which starts no worker, with rates and with each mirror as one item. */
import { get } from './api.js';
import { h, mark, renew, say } from './dom.js';
import { count } from './format.js';
import { duration } from './readable.js';
import { may } from './rights.js';
import { samples } from './samples.js';

/** @typedef {{ id: number, state: string, node: number | null, records: number | null, error: string | null }} Task */
/**
 * A connector as the node describes it.
 * @typedef {{ name: string, class: string, direction: string, mirror: string | null, state: string, node: number | null, lag: number | null, ageMs: number | null, restarts: number, error: string | null, tasks: Task[] }} Connector
 */
/**
 * A connector or a mirror.
 * @typedef {object} Item
 * @property {string} name
 * @property {string} page its address, which also identifies it
 * @property {Connector[]} connectors
 * @property {string} direction source, sink, unknown or mirror
 * @property {string} state
 * @property {Task[]} tasks
 * @property {number[]} nodes
 * @property {number | null} rate
 * @property {number | null} lag
 * @property {number | null} ageMs of the oldest record that a mirror has not copied
 * @property {number} restarts
 * @property {string | null} error
 */
/** `rows` has each mirror in place of its connectors, and `all` has both. @typedef {{ rows: Item[], all: Item[], warnings: string[] }} Overview */

/** Two answers that are closer together give no useful rate. */
const SHORTEST_MS = 1_000;
/** An older answer would give the average of a time in which nobody looked. */
const LONGEST_MS = 60_000;
/** A mirror has the first of these that one of its connectors has. */
const STATES = ['FAILED', 'RESTARTING', 'UNASSIGNED', 'STOPPED', 'PAUSED', 'RUNNING'];

/** The answer with which the rates were last computed. @type {{ time: number, byName: Map<string, Connector> } | undefined} */
let counted;
/** @type {Map<string, number | null>} */
let rates = new Map();

/** @param {string} name */
export const pageOf = (name, isMirror = false) => `#/${isMirror ? 'mirrors' : 'connectors'}/${encodeURIComponent(name)}`;

/** @param {'rate' | 'lag'} figure @param {string} page */
export const seriesOf = (figure, page) => samples.series(`${page} ${figure}`);

/** Connectors have no rights of their own: those on the cluster count. @param {string} operation */
export const allowed = (operation) => may(operation, samples.session);

/** @param {string} operation @param {string} purpose */
export const needs = (operation, purpose) => `You need the right ${operation} on the cluster to ${purpose}.`;

/** Like `samples.read`. @returns {{ value?: Overview, error?: Error }} */
export const overview = () => (allowed('DESCRIBE') ? samples.read('connectors with rates', () => load('v1/connectors')) : { error: new Error(needs('DESCRIBE', 'see connectors')) });

/** @param {string} path @returns {Promise<Overview>} */
async function load(path) {
  /** @type {{ time: number, connectors: Connector[], warnings: string[] }} */
  const { time, connectors, warnings } = await get(path);
  const elapsed = Math.abs(time - (counted?.time ?? 0));
  if (elapsed >= SHORTEST_MS) {
    rates = new Map(connectors.map((each) => [each.name, elapsed > LONGEST_MS ? null : rateOf(each, counted.byName.get(each.name), elapsed)]));
    counted = { time, byName: new Map(connectors.map((each) => [each.name, each])) };
  }
  const single = connectors.map((each) => itemOf(each.name, [each], false));
  const mirrors = [...new Set(connectors.map((each) => each.mirror).filter(Boolean))].map((name) => itemOf(name, connectors.filter((each) => each.mirror === name), true));
  const all = [...single, ...mirrors];
  for (const item of all) {
    seriesOf('rate', item.page).add(Date.now(), item.rate);
    seriesOf('lag', item.page).add(Date.now(), item.lag);
  }
  return { rows: [...single.filter((item) => !item.connectors[0].mirror), ...mirrors], all, warnings };
}

/** Task by task, because the total of one begins at 0 when it starts again. @param {Connector} now @param {Connector | undefined} before @param {number} elapsedMs */
function rateOf(now, before, elapsedMs) {
  const totals = new Map(before?.tasks.map((task) => [task.id, task.records]));
  const gained = sum(now.tasks.map(({ id, records }) => {
    const earlier = totals.get(id);
    if (records == null || earlier == null) return null;
    return records < earlier ? records : records - earlier;
  }));
  return gained === null ? null : (gained * 1_000) / elapsedMs;
}

/** Of what is known; null if nothing is. @param {(number | null | undefined)[]} values */
function sum(values) {
  const known = values.filter((value) => value != null);
  return known.length ? known.reduce((total, value) => total + value) : null;
}

/** @param {string} name @param {Connector[]} connectors @param {boolean} isMirror @returns {Item} */
function itemOf(name, connectors, isMirror) {
  const tasks = connectors.flatMap((each) => each.tasks);
  return {
    name,
    page: pageOf(name, isMirror),
    connectors,
    direction: isMirror ? 'mirror' : connectors[0].direction,
    state: STATES.find((state) => connectors.some((each) => each.state === state)) ?? connectors[0].state,
    tasks,
    nodes: [...new Set(tasks.map((task) => task.node).filter((node) => node !== null))].sort((a, b) => a - b),
    // checkpoints are no copied records
    rate: sum(connectors.filter((each) => !isMirror || !each.class.includes('Checkpoint')).map((each) => rates.get(each.name))),
    lag: sum(connectors.map((each) => each.lag)),
    ageMs: connectors.find((each) => Number.isFinite(each.ageMs))?.ageMs ?? null,
    restarts: sum(connectors.map((each) => each.restarts)),
    error: connectors.find((each) => each.error)?.error ?? null,
  };
}

/** @param {Item} item */
export const runningTasks = ({ tasks }) => `${count(tasks.filter((task) => task.state === 'RUNNING').length)} of ${count(tasks.length)}`;

/** Records for a sink, and a time for a mirror. @param {Item} item */
export const lagOf = ({ direction, lag, ageMs }) => (direction !== 'mirror' ? count(lag) : ageMs === null ? 'unknown' : duration(ageMs));

/** Why it has failed; empty if it has not. @param {{ state: string, error: string | null }} failing */
export const causeOf = ({ state, error }) => error ?? (state === 'FAILED' && !allowed('DESCRIBE_CONFIGS') ? needs('DESCRIBE_CONFIGS', 'see the cause') : '');

/** A state as a word with a coloured dot. @param {Element | null} before the one that it gave before @param {string} state */
export function badge(before, state) {
  const element = before ?? h('span', { class: 'status' });
  mark(element, 'data-state', state.toLowerCase());
  return say(element, state.toLowerCase());
}

/** The sentences about nodes and workers that have not answered. */
export function warningLines() {
  const element = h('div', { class: 'warnings', role: 'status', hidden: true });
  return {
    element,
    /** @param {string[]} warnings */
    tell(warnings) {
      element.hidden = !warnings.length;
      renew(element, warnings, (/** @type {string} */ text) => h('p', null, text));
    },
  };
}
