// SPDX-License-Identifier: Apache-2.0
/** Names what depends on a topic, in the dialogs that delete its records. */
import { get, withQuery } from './api.js';
import { h, say } from './dom.js';
import { count, plural } from './format.js';
import { isRestricted } from './rights.js';
import { samples } from './samples.js';

const QUERY_PREFIX = '_sluice_sql_';
/** The group of a live query outlasts it for a while, and a live query stores nothing. */
const LIVE_PREFIX = `${QUERY_PREFIX}live-`;
const NAMED_MAX = 10;
const READ_MAX = 100;

/**
 * @param {{ group: string, type: string, lag: number | null }} reader
 * @param {{ id: string, group: string }[]} queries
 */
function named({ group, type, lag }, queries) {
  const query = queries.find((each) => each.group === group);
  if (query) return `the query ${query.id}`;
  return `the ${type === 'share' ? 'queue' : 'group'} ${group}${lag ? ` (${plural(lag, 'unread record')})` : ''}`;
}

/** @param {string} topic */
async function sentences(topic) {
  const [{ groups, total, missing }, { topics: [row] }, { queries }] = await Promise.all([
    get(withQuery('v1/overview/groups', { topic, sort: 'lag', order: 'desc', limit: READ_MAX })),
    get(withQuery('v1/overview/topics', { names: topic, internal: 'true' })),
    samples.cluster.hasQueries ? get('v1/sql/queries') : { queries: [] }]);
  const readers = groups.filter((/** @type {any} */ { group }) => !group.startsWith(LIVE_PREFIX));
  const names = readers.slice(0, NAMED_MAX).map((/** @type {any} */ reader) => named(reader, queries));
  const others = total - groups.length + readers.length - names.length;
  return [
    names.length > 0 && `It is read by ${names.join(', ')}${others ? ` and ${count(others)} more` : ''}.`,
    row?.deadLettersOf.length > 0 && `It keeps the dead letters of ${row.deadLettersOf.join(', ')}.`,
    missing.length > 0 && `The groups of node ${missing.join(', ')} could not be checked.`,
    isRestricted() && 'Groups on which you have no rights are not named.',
  ].filter(Boolean).join(' ');
}

/** A line that appears when the node has answered. @param {string} topic */
export function dependents(topic) {
  const line = h('p', { class: 'info', hidden: true });
  sentences(topic).catch((error) => `Its readers could not be checked. ${error.message}`)
    .then((text) => { say(line, text).hidden = !text; });
  return line;
}
