// SPDX-License-Identifier: Apache-2.0
/** One connector or mirror: how it runs, and the buttons that change this. */
import { RATE, RECORDS } from './axis.js';
import { connect, connectorPath, pluginName } from './connect-api.js';
import { deleteConnector } from './connector-delete.js';
import { connectorSettings } from './connector-forms.js';
import { allowed, badge, causeOf, lagOf, needs, overview, pageOf, runningTasks, seriesOf, warningLines } from './connector-state.js';
import { announce, h, link, renew, say, Table } from './dom.js';
import { connectorFindings, refusalLine } from './findings.js';
import { count } from './format.js';
import { failureLine, problemLine } from './forms.js';
import { Plot } from './plot.js';
import { samples } from './samples.js';

/** @typedef {import('./connector-state.js').Item} Item */
/** @typedef {import('./connector-state.js').Task & { connector: string }} Row */

/** @param {string} name @param {boolean} isMirror @param {string} [tab] */
export function connector(name, isMirror, tab) {
  const page = pageOf(name, isMirror);
  const showsSettings = tab === 'settings' && !isMirror;
  const inside = showsSettings ? connectorSettings(name) : status(page, isMirror);
  const state = badge(null, '');
  const actions = buttons();
  const failure = failureLine();
  const warnings = warningLines();
  const cause = problemLine();
  const tabs = h('nav', { class: 'tabs', 'aria-label': 'Connector' },
    h('a', { href: page, 'aria-current': !showsSettings && 'page' }, 'Status'), h('a', { href: `${page}/settings`, 'aria-current': showsSettings && 'page' }, 'Settings'));
  const body = h('div', { hidden: true }, actions.problem, cause.element, !isMirror && tabs, inside.element);
  return {
    title: name,
    section: 'connectors',
    element: h('div', null, h('p', { class: 'crumbs' }, h('a', { href: '#/connectors' }, 'Connectors'), ' /'),
      h('div', { class: 'line' }, h('div', { class: 'titled' }, h('h1', { class: 'mono' }, name), state), actions.element), failure.element, warnings.element, body),
    update() {
      if (!samples.cluster) return;
      const { value, error } = overview();
      const item = value?.all.find((each) => each.page === page);
      failure.tell(error ?? (value && !item ? new Error(`The ${isMirror ? 'mirror' : 'connector'} "${name}" does not exist.`) : undefined));
      warnings.tell([...(value?.warnings ?? []), ...(item?.connectors.flatMap(findingLines) ?? [])]);
      body.hidden = state.hidden = actions.element.hidden = !item;
      if (!item) return;
      badge(state, item.state);
      cause.tell(causeOf(item) || null);
      actions.update(item);
      inside.update(item);
    },
    close: () => inside.close(),
  };
}

/** The verdict has only the first reason and the first warning. @param {any} connector @returns {string[]} */
function findingLines({ refusals = [], warnings = [], ...others }) {
  const found = connectorFindings({ ...others, faults: 0 }).map(({ title, advice }) => `${title}. ${advice}`);
  return [...found, ...refusals.map(refusalLine), ...warnings];
}

function buttons() {
  /** @type {Item} */
  let item;
  const isHalted = () => ['PAUSED', 'STOPPED'].includes(item.state);
  const problem = problemLine();
  const toggle = h('button', { type: 'button', onclick: () => (isHalted() ? send('PUT', '/resume', 'resumes') : send('PUT', '/pause', 'pauses')) });
  const restart = h('button', { type: 'button', onclick: () => send('POST', '/restart?includeTasks=true', 'restarts') }, 'Restart');
  const remove = h('button', { type: 'button', class: 'danger', onclick: () => deleteConnector(item.connectors[0]) }, 'Delete…');
  const missing = h('p', { class: 'note' }, needs('ALTER_CONFIGS', 'pause or restart it'));

  /** @param {string} method @param {string} action @param {string} verb */
  async function send(method, action, verb) {
    problem.tell(null);
    try {
      for (const each of item.connectors) await connect(method, connectorPath(each.name, action));
      announce(`${item.name} ${verb}.`);
    } catch (error) {
      problem.tell(error.message);
    }
    await samples.look();
  }

  return {
    element: h('div', { class: 'tools', hidden: true }, missing, toggle, restart, remove),
    problem: problem.element,
    /** @param {Item} now */
    update(now) {
      item = now;
      say(toggle, isHalted() ? 'Resume' : 'Pause');
      missing.hidden = allowed('ALTER_CONFIGS');
      toggle.hidden = restart.hidden = !missing.hidden;
      // a mirror also has topics, which its own command deletes
      remove.hidden = !allowed('ALTER') || Boolean(item.connectors[0].mirror);
    },
  };
}

/** @param {string} page @param {boolean} isMirror */
function status(page, isMirror) {
  const facts = h('dl', { class: 'facts' });
  const rate = new Plot('Records per second', seriesOf('rate', page), RATE);
  const lag = new Plot('Lag in records', seriesOf('lag', page), RECORDS);
  const tasks = taskTable(isMirror);
  const mirror = h('div');
  return {
    element: h('div', { class: 'parts' }, facts, h('div', { class: 'plots' }, rate.element, lag.element), h('section', null, h('h2', null, 'Tasks'), tasks.element), mirror),
    /** @param {Item} item */
    update(item) {
      renew(facts, factsOf(item), (/** @type {string[]} */ [title, value, kind]) => h('div', null, h('dt', null, title), h('dd', { class: kind }, value)));
      lag.element.hidden = item.direction !== 'sink';
      rate.update();
      lag.update();
      tasks.update(item.connectors.flatMap((each) => each.tasks.map((task) => ({ ...task, connector: each.name }))));
      const name = item.connectors[0].mirror;
      mirror.hidden = !name;
      renew(mirror, name ? [{ name, parts: isMirror ? item.connectors.map((each) => each.name) : null }] : [], aboutMirror);
    },
    close() {
      rate.close();
      lag.close();
    },
  };
}

/** @param {Item} item */
function factsOf(item) {
  const [first] = item.connectors;
  return [
    ['Direction', item.direction],
    item.direction === 'mirror' ? ['Lag', lagOf(item)] : ['Plugin', pluginName(first.class)],
    ['Tasks running', runningTasks(item)],
    ['Nodes', item.nodes.join(', ') || '–'],
    ['Restarts', count(item.restarts), item.restarts > 0 && 'warn'],
  ].filter(Boolean);
}

/** @param {{ name: string, parts: string[] | null }} mirror without parts on the page of one of them */
function aboutMirror({ name, parts }) {
  if (!parts) return h('p', { class: 'info' }, 'This connector is a part of the mirror ', h('a', { href: pageOf(name, true) }, name), '.');
  return h('p', { class: 'info' }, 'The settings are in ', parts.flatMap((part, i) => [i > 0 && ' and ', h('a', { href: `${pageOf(part)}/settings` }, part)]), '. ',
    h('code', null, `sluice mirror status ${name}`), ' shows what is not copied yet, and ', h('code', null, `sluice mirror delete ${name}`), ' deletes the mirror.');
}

/** @param {boolean} isMirror */
function taskTable(isMirror) {
  /** @type {{ title: string, hint?: string, kind?: string, cell: (task: Row, before: Element | null) => any }[]} */
  const columns = [
    isMirror && { title: 'Connector', cell: (task, before) => link(before, pageOf(task.connector), task.connector) },
    { title: 'Task', cell: (task) => task.id },
    { title: 'State', cell: (task, before) => badge(before, task.state) },
    { title: 'Node', cell: (task) => task.node ?? '–' },
    { title: 'Records', hint: 'Since the task has started', kind: 'number', cell: (task) => count(task.records) },
    { title: 'Error', kind: 'wide cause', cell: (task) => task.error },
  ];
  return new Table(columns.filter(Boolean), { key: (task) => `${task.id} ${task.connector}`, caption: 'Tasks', empty: 'No tasks. A connector has none while it starts, is stopped, or finds nothing to copy.' });
}
