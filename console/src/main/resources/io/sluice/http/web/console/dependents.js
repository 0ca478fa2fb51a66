// SPDX-License-Identifier: Apache-2.0
/** Names what reads a topic, in the dialogs that delete its records. */
import { get, withQuery } from './api.js';
import { h, say } from './dom.js';
import { count, plural } from './format.js';

const QUERY_PREFIX = '_sluice_sql_';
const NAMED_MAX = 10;

/** @param {{ group: string, type: string, lag: number | null }} reader */
function named({ group, type, lag }) {
  if (group.startsWith(QUERY_PREFIX)) return `the query ${group.slice(QUERY_PREFIX.length).replace(/_query$/, '')}`;
  return `the ${type === 'share' ? 'queue' : 'group'} ${group}${lag ? ` (${plural(lag, 'unread record')})` : ''}`;
}

/** A line that appears when the node has answered. @param {string} topic */
export function dependents(topic) {
  const line = h('p', { class: 'info', hidden: true });
  get(withQuery('v1/overview/groups', { topic, sort: 'lag', order: 'desc', limit: NAMED_MAX })).then(
    ({ groups, total }) => {
      const more = total > groups.length ? ` and ${count(total - groups.length)} more` : '';
      say(line, `It is read by ${groups.map(named).join(', ')}${more}.`).hidden = !total;
    },
    (error) => { say(line, `Its readers could not be checked. ${error.message}`).hidden = false; });
  return line;
}
