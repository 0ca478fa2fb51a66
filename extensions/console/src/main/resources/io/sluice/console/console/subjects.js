// SPDX-License-Identifier: Apache-2.0
/** All subjects of the schema registry. */
import { h, link, say, Table } from './dom.js';
import { count, plural } from './format.js';
import { failureLine } from './forms.js';
import { searchBox } from './list.js';
import { Pager } from './pager.js';
import { isRestricted, may } from './rights.js';
import { samples } from './samples.js';
import { subjectPage, TYPES } from './schema-api.js';
import { changeLevel } from './subject-forms.js';

/** @typedef {{ name: string, type: string, id: number, version: number, versions: number, compatibility: string, mode: string }} Row */

const PAGE = 100;

/** @type {{ title: string, hint?: string, kind?: string, cell: (row: Row, before: Element | null) => any }[]} */
const COLUMNS = [
  { title: 'Subject', kind: 'named', cell: (row, before) => link(before, subjectPage(row.name), row.name) },
  { title: 'Type', cell: (row) => TYPES[row.type] },
  { title: 'Compatibility', kind: 'wide', cell: (row) => row.compatibility },
  { title: 'Mode', kind: 'wide', cell: (row) => row.mode },
  { title: 'Versions', kind: 'number', cell: (row) => count(row.versions) },
  { title: 'Latest', hint: 'The number of the latest version', kind: 'number wide', cell: (row) => row.version },
  { title: 'Id', hint: 'How records name the latest version', kind: 'number wide', cell: (row) => row.id },
];

/** @param {HTMLElement} title */
function introduction(title) {
  return h('section', { class: 'introduction', hidden: true }, title,
    h('p', null, 'A schema describes records in Avro, Protobuf or JSON Schema. Its versions form a subject, such as ', h('code', null, 'orders-value'), ' for the values of the topic ', h('code', null, 'orders'), '.'),
    h('p', null, 'Serializers register their schemas by themselves. Give them this setting:'),
    h('pre', { class: 'commands' }, `schema.registry.url=${new URL('.', location.href).href.slice(0, -1)}`),
    h('p', null, 'You can also register a schema on this page or with a command:'),
    h('pre', { class: 'commands' }, 'sluice schemas register orders-value order.avsc'));
}

export function subjects() {
  const pager = new Pager();
  let wanted = '';
  const search = searchBox('Subjects by name', (text) => {
    wanted = text;
    pager.restart();
  });
  const level = h('button', { type: 'button', onclick: () => changeLevel(level) }, 'Global level…');
  const create = h('button', { type: 'button', class: 'main', 'aria-keyshortcuts': 'n', onclick: () => (location.hash = '#/new-subject') }, 'New subject');
  const failure = failureLine();
  const followed = h('p', { class: 'info', hidden: true }, 'Another registry owns the topic _schemas, so nothing can be changed here. ', h('code', null, 'sluice schemas take-over'), ' moves it into Sluice.');
  const title = h('h2');
  const none = introduction(title);
  const summary = h('p', { class: 'note' });
  const table = new Table(COLUMNS, { key: (row) => row.name, caption: 'Subjects', empty: () => (pager.cursor ? 'No more subjects.' : `No subject matches "${wanted}".`) });
  table.element.hidden = level.hidden = true;
  return {
    title: 'Schemas',
    element: h('div', null, h('div', { class: 'line' }, h('h1', null, 'Schemas'), h('div', { class: 'tools' }, search, level, create)),
      failure.element, followed, none, table.element, h('div', { class: 'line' }, summary, pager.element)),
    update() {
      if (!samples.cluster) return;
      const offset = Number(pager.cursor ?? 0);
      const { value: page, error } = samples.read(`v1/subjects?offset=${offset}&limit=${PAGE}${wanted && `&search=${encodeURIComponent(wanted)}`}`);
      failure.tell(error);
      if (!page) return;
      followed.hidden = page.owner === 'sluice';
      create.hidden = !followed.hidden;
      level.hidden = create.hidden || !may('ALTER_CONFIGS', samples.session);
      none.hidden = page.total > 0 || wanted !== '';
      table.element.hidden = search.hidden = !none.hidden;
      say(title, isRestricted() ? 'No schemas that you may see' : 'No schemas yet');
      table.update(page.subjects);
      pager.update(offset + PAGE < page.total ? offset + PAGE : undefined);
      say(summary, `${plural(page.total, 'subject')}. The global level is ${page.compatibility}, and the mode ${page.mode}.`);
    },
    keys: { n: () => create.hidden || create.click() },
    close() {},
  };
}
