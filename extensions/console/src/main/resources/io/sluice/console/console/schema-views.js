// SPDX-License-Identifier: Apache-2.0
/** The tabs that show a version: its text with its references, and how it differs from another. */
import { indented, pretty, SHOWN_MAX } from './bytes.js';
import { diff } from './diff.js';
import { field, h, renew } from './dom.js';
import { count, plural } from './format.js';
import { failureLine } from './forms.js';
import { samples } from './samples.js';
import { copy } from './save.js';
import { registryPath, schemaPage, subjectPage, typeOf, versionOf } from './schema-api.js';

/** @typedef {import('./schema-api.js').Version} Version */
/** @typedef {import('./subject.js').Shown} Shown */

/** Unchanged lines beside a change. */
const CONTEXT = 8;
const REFERRERS_MAX = 100;

/** The registry stores JSON without white space. @param {Version} version */
export const formatted = (version) => (typeOf(version) === 'PROTOBUF' ? version.schema.trimEnd() : indented(version.schema));

/** @param {string} label @param {any} content */
const box = (label, content) => h('pre', { class: 'schema', tabindex: '0', 'aria-label': label }, content);

/** @param {string} title @param {HTMLElement} content */
const section = (title, content) => h('section', null, h('h2', null, title), content);

export function schemaText() {
  const element = h('div');
  return {
    element,
    /** @param {Shown} shown */
    update({ version, live }) {
      const answer = live.includes(version.version) ? samples.read(registryPath('subjects', version.subject, `/versions/${version.version}/referencedby`)) : {};
      renew(element, [{ version, referrers: answer.value ?? [] }], described);
    },
  };
}

/** @param {{ version: Version, referrers: number[] }} shown */
function described({ version, referrers }) {
  const { schema, references = [], metadata, guid } = version;
  const isColoured = typeOf(version) !== 'PROTOBUF' && schema.length <= SHOWN_MAX;
  return h('div', { class: 'parts' },
    references.length > 0 && section('References', h('dl', { class: 'facts' }, references.map((each) => h('div', null,
      h('dt', { class: 'named' }, each.name), h('dd', null, h('a', { href: subjectPage(each.subject, each.version) }, `${each.subject}, version ${each.version}`)))))),
    referrers.length > 0 && section('Referenced by', h('p', null, referrers.slice(0, REFERRERS_MAX).map((id, i) => [i > 0 && ', ', h('a', { href: schemaPage(id) }, `schema ${id}`)]),
      referrers.length > REFERRERS_MAX && ` and ${count(referrers.length - REFERRERS_MAX)} more`)),
    h('section', null,
      h('div', { class: 'line' }, h('h2', null, `Version ${version.version}`), h('div', { class: 'buttons' }, h('button', { type: 'button', onclick: () => copy(formatted(version), 'the schema') }, 'Copy'))),
      box('Schema', isColoured ? pretty(schema) : formatted(version)), guid && h('p', { class: 'note' }, `GUID ${guid}`)),
    metadata && section('Metadata', box('Metadata', JSON.stringify(metadata, null, 2))));
}

export function changes() {
  const other = h('select', { onchange: () => samples.redraw() });
  const tools = h('div', { class: 'tools' }, field('Compare with', other));
  const alone = h('p', { class: 'info' }, 'There is no other version to compare with.');
  const failure = failureLine();
  const result = h('div');
  return {
    element: h('div', { class: 'parts' }, alone, tools, failure.element, result),
    /** @param {Shown} shown */
    update({ version, all }) {
      const others = all.filter((number) => number !== version.version).reverse();
      const chosen = others.find((number) => number === Number(other.value)) ?? others.find((number) => number < version.version) ?? others.at(-1);
      renew(other, others, (/** @type {number} */ value) => h('option', { value }, `Version ${value}`));
      if (Number(other.value) !== chosen) other.value = chosen;
      tools.hidden = !chosen;
      alone.hidden = !tools.hidden;
      const answer = chosen ? versionOf(version.subject, chosen) : {};
      failure.tell(answer.error);
      renew(result, answer.value ? [[answer.value, version].sort((a, b) => a.version - b.version)] : [], difference);
    },
  };
}

/** All that makes a version differ from another. @param {Version} version */
function linesOf(version) {
  const references = (version.references ?? []).map((each) => `reference ${each.name}: ${each.subject}, version ${each.version}`);
  return [...references, ...(version.metadata ? [`metadata ${JSON.stringify(version.metadata)}`] : []), ...formatted(version).split('\n')];
}

/** @param {Version[]} versions */
function difference([older, newer]) {
  const runs = diff(linesOf(older), linesOf(newer));
  const total = (/** @type {string} */ kind) => runs.reduce((sum, run) => sum + (run.kind === kind ? run.lines.length : 0), 0);
  return section(`From version ${older.version} to ${newer.version}: ${plural(total('added'), 'line')} added, ${count(total('removed'))} removed`, box('Changes', h('div', { class: 'diff' }, runs.map(marked))));
}

/** @param {import('./diff.js').Run} run */
function marked({ kind, lines }) {
  const [tag, sign] = { same: ['span', ' '], removed: ['del', '-'], added: ['ins', '+'] }[kind];
  const block = (/** @type {string[]} */ part) => h(tag, null, part.map((line) => `${sign} ${line}`).join('\n'));
  if (kind !== 'same' || lines.length <= 3 * CONTEXT) return block(lines);
  return [block(lines.slice(0, CONTEXT)), h('i', null, `  … ${count(lines.length - 2 * CONTEXT)} unchanged lines`), block(lines.slice(-CONTEXT))];
}
