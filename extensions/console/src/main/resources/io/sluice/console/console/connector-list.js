// SPDX-License-Identifier: Apache-2.0
/** All connectors and mirrors. */
import { RATE } from './axis.js';
import { allowed, badge, causeOf, lagOf, overview, runningTasks, seriesOf, warningLines } from './connector-state.js';
import { h, link, say, Table } from './dom.js';
import { connectorFindings } from './findings.js';
import { count, rate } from './format.js';
import { failureLine } from './forms.js';
import { spark } from './plot.js';
import { samples } from './samples.js';

/** @typedef {import('./connector-state.js').Item} Item */

/** @type {{ title: string, hint?: string, kind?: string, sort?: (item: Item) => any, cell: (item: Item, before: Element | null) => any }[]} */
const COLUMNS = [
  { title: 'Connector', sort: (item) => item.name, cell: nameOf },
  { title: 'Direction', hint: 'A source writes into topics, a sink reads from them, and a mirror copies another cluster', kind: 'wide', sort: (item) => item.direction, cell: (item) => item.direction },
  { title: 'State', sort: (item) => item.state, cell: (item, before) => badge(before, item.state) },
  { title: 'Tasks', hint: 'How many of its tasks run', kind: 'number wide', sort: (item) => item.tasks.length, cell: runningTasks },
  { title: 'Nodes', hint: 'Where its tasks are', kind: 'wide', cell: (item) => item.nodes.join(', ') || '–' },
  { title: 'Restarts', hint: 'Automatic restarts after a failure', kind: 'number wide', sort: (item) => item.restarts, cell: (item) => count(item.restarts) },
  { title: 'Lag', hint: 'Records that a sink has not committed yet, or the age of the oldest record that a mirror has not copied', kind: 'number', sort: (item) => item.lag ?? item.ageMs, cell: lagOf },
  { title: 'Rate', hint: 'Records per second', kind: 'number', sort: (item) => item.rate, cell: (item) => rate(item.rate) },
  { title: 'Rate over time', kind: 'wide plotted', cell: (item, before) => spark(before, seriesOf('rate', item.page), RATE, `Records per second over time, now ${rate(item.rate)}`) },
];

/** @param {Item} item @param {Element | null} before */
function nameOf(item, before) {
  const box = before ?? h('div', { class: 'named' }, h('a'), h('small', { class: 'cause' }));
  link(box.children[0], item.page, item.name);
  const found = item.connectors.flatMap(connectorFindings).map(({ title }) => title);
  say(box.children[1], causeOf(item) || found.join('. '));
  return box;
}

function introduction() {
  return h('section', { class: 'introduction', hidden: true },
    h('h2', null, 'No connectors yet'),
    h('p', null, 'A connector copies records between topics and another system, such as a database or a search index.'),
    h('p', null, 'Install a plugin on each node. Then create a connector, on this page or with a command:'),
    h('pre', { class: 'commands' }, 'sluice connect install postgres\nsluice connect create shop --from postgres://USER@HOST/shop --tables public.stock'),
    h('p', null, 'A mirror copies the topics of another Kafka or Sluice cluster, and needs no plugin:'),
    h('pre', { class: 'commands' }, 'sluice mirror create old --from kafka1:9092'));
}

export function connectorList() {
  const search = h('input', { type: 'search', placeholder: 'Name', 'aria-label': 'Connectors by name', 'data-search': true, hidden: true, oninput: update });
  const create = h('button', { type: 'button', class: 'main', 'aria-keyshortcuts': 'n', hidden: true, onclick: () => (location.hash = '#/new-connector') }, 'New connector');
  const failure = failureLine();
  const warnings = warningLines();
  const none = introduction();
  const table = new Table(COLUMNS, { key: (item) => item.page, caption: 'Connectors', sorted: { column: 0, down: false }, empty: () => `No connector matches "${search.value.trim()}".` });
  table.element.hidden = true;

  function update() {
    if (!samples.cluster) return;
    const { value, error } = overview();
    failure.tell(error);
    warnings.tell(value?.warnings ?? []);
    create.hidden = !allowed('ALTER');
    const rows = value?.rows ?? [];
    none.hidden = !value || rows.length > 0;
    table.element.hidden = search.hidden = !rows.length;
    table.update(rows.filter((item) => item.name.toLowerCase().includes(search.value.trim().toLowerCase())));
  }

  return {
    title: 'Connectors',
    element: h('div', null, h('div', { class: 'line' }, h('h1', null, 'Connectors'), h('div', { class: 'tools' }, search, create)), failure.element, warnings.element, none, table.element),
    update,
    keys: { n: () => create.hidden || create.click() },
    close() {},
  };
}
