// SPDX-License-Identifier: Apache-2.0
/** One subject: a head with the choice of a version, and tabs for what can be seen and done. */
import { get } from './api.js';
import { h, renew, say } from './dom.js';
import { failureLine } from './forms.js';
import { may, notFound } from './rights.js';
import { samples } from './samples.js';
import { ifFound, registryPath, subjectPage, topicOf, typeOf, TYPES, versionOf } from './schema-api.js';
import { schemaEditor } from './schema-editor.js';
import { changes, schemaText } from './schema-views.js';
import { changeLevel, deleteVersions } from './subject-forms.js';

/** `all` includes the soft-deleted versions. @typedef {{ all: number[], live: number[], level: string, mode: string }} Subject */
/** What the tabs get. @typedef {{ version: import('./schema-api.js').Version, all: number[], live: number[], mayWrite: boolean }} Shown */

/** @type {[string, string, () => { element: HTMLElement, update: (shown: Shown) => void }][]} */
const TABS = [['schema', 'Schema', schemaText], ['changes', 'Changes', changes], ['new', 'Test or register', schemaEditor]];

/** @param {string} title @param {any[]} children @param {() => void} update @param {HTMLElement} [tools] */
function page(title, children, update, tools) {
  return {
    title,
    section: 'schemas',
    element: h('div', null, h('p', { class: 'crumbs' }, h('a', { href: '#/schemas' }, 'Schemas'), ' /'), h('div', { class: 'line' }, h('h1', { class: tools && 'mono' }, title), tools), children),
    update: () => samples.cluster && update(),
    close() {},
  };
}

export const newSubject = () => page('New subject', [schemaEditor().element], () => {});

/** Records name only an id, so this page leads on to a version that has it. @param {string} id @param {string} [preferred] a subject */
export function schemaById(id, preferred) {
  const failure = failureLine();
  return page(`Schema ${id}`, [failure.element], () => {
    const { value, error } = samples.read(`schemas/ids/${Number(id)}/versions?deleted=true`);
    const found = value?.find((/** @type {{ subject: string }} */ each) => each.subject === preferred) ?? value?.[0];
    if (found) location.replace(subjectPage(found.subject, found.version));
    else failure.tell(error ?? (value && new Error(notFound('schema', id))));
  });
}

/** @param {string} name @returns {Promise<Subject | null>} */
async function describe(name) {
  const all = await ifFound(get(registryPath('subjects', name, '/versions?deleted=true')));
  if (!all) return null;
  const [live, config, { mode }] = await Promise.all([
    ifFound(get(registryPath('subjects', name, '/versions'))), get(registryPath('config', name, '?defaultToGlobal=true')), get(registryPath('mode', name, '?defaultToGlobal=true'))]);
  return { all, live: live ?? [], level: config.compatibilityLevel, mode };
}

/** @param {string} name */
export function subject(name, wanted = 'latest', tab = 'schema') {
  const [chosen, , make] = TABS.find(([id]) => id === tab) ?? TABS[0];
  const inside = make();
  /** @type {Shown} */
  let shown;
  const versions = h('select', { 'aria-label': 'Version', onchange: () => (location.hash = subjectPage(name, versions.value, chosen)) });
  const level = h('button', { type: 'button', onclick: () => changeLevel(level, name) }, 'Level…');
  const remove = h('button', { type: 'button', class: 'danger', onclick: () => deleteVersions(shown) }, 'Delete…');
  const tools = h('div', { class: 'tools', hidden: true }, versions, level, remove);
  const failure = failureLine();
  const deleted = h('p', { class: 'info' });
  const facts = h('dl', { class: 'facts' });
  const tabs = TABS.map(([id, text]) => h('a', { href: subjectPage(name, wanted, id), 'aria-current': id === chosen && 'page' }, text));
  const body = h('div', { hidden: true }, deleted, facts, h('nav', { class: 'tabs', 'aria-label': 'Subject' }, tabs), inside.element);

  function update() {
    const { value: entry, error } = samples.read(subjectPage(name), () => describe(name));
    const number = wanted === 'latest' ? entry?.live.at(-1) ?? entry?.all.at(-1) : Number(wanted);
    // a user may read a referenced version without any right on its subject
    const answer = number && (entry || error?.status === 403) ? versionOf(name, number) : {};
    const version = answer.error?.status === 404 ? undefined : answer.value;
    failure.tell(entry === null ? new Error(notFound('subject', name)) : answer.error ?? error);
    body.hidden = !version;
    tools.hidden = !version || !entry;
    if (!version) return;
    const { all = [number], live = all } = entry ?? {};
    const topic = topicOf(name) ? samples.topic(topicOf(name)).value : null;
    const rights = /-(key|value)$/.test(name) ? topic : null;
    shown = { version, all, live, mayWrite: may('WRITE', rights) };
    level.hidden = !may('ALTER_CONFIGS', rights);
    remove.hidden = !may('DELETE', rights);
    const isLive = new Set(live);
    const options = all.map((/** @type {number} */ each) => [each, each === live.at(-1) ? ' (latest)' : isLive.has(each) ? '' : ' (deleted)', each === number]).reverse();
    renew(versions, options, (/** @type {any[]} */ [value, remark, selected]) => h('option', { value, selected }, `Version ${value}${remark}`));
    say(deleted, `This ${live.length ? 'version' : 'subject'} is deleted. Its records can be decoded until it is deleted permanently.`).hidden = isLive.has(number) || !all.includes(number);
    renew(facts, [['Type', TYPES[typeOf(version)]], ['Id', version.id], ['Versions', entry?.live.length], ['Compatibility', entry?.level], ['Mode', entry?.mode], ['Topic', topic?.name]].filter(([, value]) => value != null), fact);
    inside.update(shown);
  }

  return page(name, [failure.element, body], update, tools);
}

/** @param {any[]} fact */
const fact = ([title, value]) => h('div', null, h('dt', null, title), h('dd', null, title === 'Topic' ? h('a', { href: `#/topics/${value}` }, value) : value));
