// SPDX-License-Identifier: Apache-2.0
/** The persistent queries, with their buttons. */
import { get } from './api.js';
import { dependents } from './dependents.js';
import { announce, dialog, h, link, mark, renew, say, Table } from './dom.js';
import { bytes, count, rate, time } from './format.js';
import { confirmed, problemLine } from './forms.js';
import { may } from './rights.js';
import { samples } from './samples.js';
import { coloured } from './sql-editor.js';
import { execute } from './sql-run.js';
import { quoted } from './sql-text.js';

/**
 * @typedef {{ id: string, state: string, reason?: string, advice?: string, owner: string, statement: string, sink: string, sinkTopic: string, plan: string[], lag?: number, rate: number,
 *   errors: number, overflows: number, warnings: number, dropped: number, droppedBy: Record<string, number>, stateBytes: number }} Query
 */

/** @type {{ title: string, hint?: string, kind?: string, sort?: (query: Query) => any, cell: (query: Query, before: any) => any }[]} */
const COLUMNS = [
  { title: 'Query', sort: (query) => query.id, cell: nameOf },
  { title: 'State', sort: (query) => query.state, cell: stateOf },
  { title: 'Lag', hint: 'Records that it has not read yet', kind: 'number', sort: (query) => query.lag, cell: (query) => count(query.lag) },
  { title: 'Rate', kind: 'number wide', sort: (query) => query.rate, cell: (query) => rate(query.rate) },
  { title: 'Errors', kind: 'number wide', sort: (query) => query.errors, cell: (query) => count(query.errors) },
  { title: 'Dropped', hint: 'Rows that it has left out', kind: 'number wide', sort: (query) => query.dropped, cell: (query) => count(query.dropped) },
  { title: 'Writes to', kind: 'wide', cell: (query, before) => link(before, `#/topics/${encodeURIComponent(query.sinkTopic)}`, query.sinkTopic) },
  { title: 'Actions', cell: buttons },
];

export const queryTable = () => new Table(COLUMNS, { key: (query) => query.id, caption: 'Queries', sorted: { column: 0, down: false }, stacked: true });

/** The query that a cell shows now. @param {Event} event @returns {Query} */
const queryAt = (event) => /** @type {any} */ (event.target).closest('tr').item;

const mayControl = (/** @type {Query} */ query) => may('ALTER', samples.session) || query.owner === samples.session.principal;

/** @param {Query} query @param {Element} [before] */
function nameOf(query, before) {
  const box = before ?? h('div', { class: 'named' }, h('button', { type: 'button', class: 'link', 'aria-haspopup': 'dialog', onclick: (event) => details(queryAt(event)) }), h('small', { class: 'reason' }), h('small'));
  say(box.children[0], query.id);
  say(box.children[1], query.reason ?? '');
  say(box.children[2], query.advice ?? '');
  return box;
}

/** @param {Query} query @param {Element} [before] */
function stateOf(query, before = null) {
  const badge = before ?? h('span', { class: 'status' });
  mark(badge, 'data-state', query.state);
  return say(badge, query.state);
}

const isActive = (/** @type {Query} */ query) => ['running', 'starting'].includes(query.state);

/** @param {Query} query @param {HTMLElement} [before] */
function buttons(query, before) {
  const box = before ?? h('div', { class: 'buttons' },
    h('button', { type: 'button', onclick: toggle }), h('button', { type: 'button', class: 'danger', onclick: (event) => terminate(queryAt(event)) }, 'Terminate'));
  say(box.children[0], isActive(query) ? 'Pause' : 'Resume');
  box.hidden = !mayControl(query);
  return box;
}

/** @param {Event} event */
async function toggle(event) {
  const button = /** @type {HTMLButtonElement} */ (event.target);
  const query = queryAt(event);
  button.disabled = true;
  await execute({ sql: `${isActive(query) ? 'PAUSE' : 'RESUME'} ${quoted(query.id)}` }).catch((error) => announce(error.message, 'bad'));
  button.disabled = false;
}

/** @param {Query} query */
function terminate({ id, sinkTopic }) {
  const lost = h('p', null, `The query stops for good, and its state is deleted. The topic ${sinkTopic} stays.`);
  confirmed(`Terminate ${id}`, id, 'Terminate', [lost, dependents(sinkTopic)],
    () => execute({ sql: `TERMINATE ${quoted(id)}` }));
}

/** @param {Query} query */
function details(query) {
  const facts = {
    Owner: query.owner, State: bytes(query.stateBytes), Errors: count(query.errors), Warnings: count(query.warnings), Overflows: count(query.overflows), Dropped: count(query.dropped),
    ...Object.fromEntries(Object.entries(query.droppedBy ?? {}).map(([reason, rows]) => [`Dropped: ${reason}`, count(rows)])),
  };
  const errors = h('div', { class: 'errors' });
  const problem = problemLine();
  const box = dialog(query.id,
    h('dl', { class: 'facts' }, Object.entries(facts).map(([name, value]) => h('div', null, h('dt', null, name), h('dd', null, value)))),
    h('pre', null, coloured(query.statement)), h('h3', null, 'Plan'), h('pre', null, query.plan.join('\n')),
    ...(mayControl(query) ? [h('h3', null, 'Newest errors'), errors, problem.element] : []),
    h('div', { class: 'line' }, h('button', { type: 'button', onclick: () => box.close() }, 'Close')));
  box.classList.add('query');
  if (!mayControl(query)) return;
  get(`v1/sql/queries/${encodeURIComponent(query.id)}/errors`).then((answer) => {
    renew(errors, answer.errors, (error) => h('p', null, h('small', null, `${time(new Date(error.time).getTime())} · ${error.kind ?? 'error'} · ${error.place}`), error.reason));
    if (!answer.errors.length) say(errors, 'None.');
  }, (error) => problem.tell(error.message));
}
