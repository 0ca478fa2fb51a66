// SPDX-License-Identifier: Apache-2.0
/** The settings of a topic, a queue or a node, the important ones first. */
import { call, get } from './api.js';
import { dependents } from './dependents.js';
import { announce, dialog, field, h, say, Table } from './dom.js';
import { formOf, problemLine } from './forms.js';
import { readable, unitHint, written } from './readable.js';
import { deletions } from './retention.js';
import { may } from './rights.js';
import { samples } from './samples.js';

/** @typedef {{ name: string, value: string | null, source: string, meaning: string, effect: string }} Setting */

/** A topic whose figures have not arrived may have anything to lose. */
const UNKNOWN = { records: null, partitions: [{}] };
const OWN = ['topic', 'group'];
const SOURCES = {
  topic: 'this topic', group: 'this queue', default: 'default', static_broker: 'broker configuration', dynamic_broker: 'broker (changed while running)', dynamic_default_broker: 'all brokers (changed while running)',
};

const acts = (/** @type {Setting} */ entry) => entry.effect === 'acts';

/**
 * @param {'topic' | 'queue' | 'node'} kind those of a node can only be read
 * @param {string} path of its resource
 * @param {(known: Setting[]) => string[]} firstOf the names of the important settings
 */
export function settings(kind, path, firstOf) {
  const important = (/** @type {Setting} */ entry) => (kind === 'node' ? isOwn(entry) : first.includes(entry.name));
  const isOwn = (/** @type {Setting} */ entry) => (kind === 'node' ? entry.source !== 'default' : OWN.includes(entry.source));
  const search = h('input', { type: 'search', placeholder: 'Name', 'aria-label': 'Settings by name', 'data-search': true, oninput: show });
  const own = h('input', { type: 'checkbox', onchange: show });
  const problem = problemLine();
  /** @type {Setting[]} */
  let known = [];
  /** @type {string[]} */
  let first = [];
  let editable = false;

  const columns = [
    { title: 'Setting', cell: (/** @type {Setting} */ entry, /** @type {Element} */ before) => before ?? h('div', null, h('code', null, entry.name), h('small', null, entry.meaning)) },
    { title: 'Value', cell: valueOf },
    { title: 'Source', kind: 'source', cell: (/** @type {Setting} */ entry) => SOURCES[/** @type {keyof typeof SOURCES} */ (entry.source)] ?? entry.source.replaceAll('_', ' ') },
  ];
  const actions = { title: kind === 'node' ? '' : 'Change', kind: 'actions', cell: buttons };
  const groups = [
    group(kind === 'node' ? 'Set for this node' : 'Important', (entry) => acts(entry) && important(entry), [...columns, actions]),
    group('More settings', (entry) => acts(entry) && !important(entry), [...columns, actions]),
    group('Without effect', (entry) => !acts(entry), [...columns, { title: '', cell: () => '' }], 'Sluice accepts these settings from Kafka tools, but they change nothing.'),
  ];
  const nothing = h('p', { class: 'info', hidden: true });

  function group(/** @type {string} */ title, /** @type {(entry: Setting) => boolean} */ has, /** @type {object[]} */ shown, note = '') {
    const table = new Table(shown, { key: (/** @type {Setting} */ entry) => entry.name, caption: title, stacked: true });
    return { has, table, element: h('section', { class: `settings of-${kind}`, hidden: true }, h(kind === 'queue' ? 'h3' : 'h2', null, title), note && h('p', { class: 'note' }, note), table.element) };
  }

  async function load() {
    try {
      const resource = await get(kind === 'node' ? path : `${path}?configs=all`);
      known = resource.configs;
      editable = kind !== 'node' && may('ALTER_CONFIGS', resource);
      first = firstOf(known);
      known.sort((a, b) => first.indexOf(a.name) - first.indexOf(b.name) || a.name.localeCompare(b.name));
      problem.tell(null);
      show();
    } catch (error) {
      problem.tell(error.message);
    }
  }

  function show() {
    const found = known.filter((entry) => entry.name.includes(search.value.trim().toLowerCase()) && (!own.checked || isOwn(entry)));
    for (const { has, table, element } of groups) {
      const entries = found.filter(has);
      element.hidden = !entries.length;
      table.update(entries);
    }
    nothing.hidden = found.length > 0 || !known.length;
    say(nothing, search.value ? `No setting matches "${search.value}".` : `This ${kind} has no settings of its own.`);
  }

  function buttons(/** @type {Setting} */ entry, /** @type {any} */ before) {
    const box = before ?? h('div', { class: 'buttons' }, h('button', { type: 'button', 'aria-label': `Change ${entry.name}` }, 'Change'), h('button', { type: 'button', 'aria-label': `Reset ${entry.name} to default` }, 'Reset to default'));
    box.hidden = !editable;
    box.children[0].onclick = () => change(entry);
    box.children[1].onclick = () => set(entry.name, null).catch((error) => problem.tell(error.message));
    box.children[1].hidden = !OWN.includes(entry.source);
    return box;
  }

  /** Asks first if the change would delete records. @param {string} key @param {string | null} value */
  async function set(key, value) {
    if (kind !== 'topic') return store(key, value);
    const topic = decodeURIComponent(path.split('/').at(-1));
    const before = Object.fromEntries(known.map((entry) => [entry.name, entry.value]));
    const lost = await deletions(before, key, value, samples.topic(topic).value ?? UNKNOWN, olderThan);
    if (!lost.length) return store(key, value);
    dialog('Delete records?', formOf(() => store(key, value),
      [h('p', null, `${lost.join(' ')} This can't be undone.`), dependents(topic)],
      h('button', { class: 'danger' }, `Change ${key}`)));
  }

  /** The count needs the right to delete records, and a topic that is not only compacted. @param {number} ms */
  async function olderThan(ms) {
    const before = { timestamp: Math.max(0, Date.now() - ms) };
    const { partitions } = await call('POST', `${path}/purge?validate=true`, { before }).catch(() => ({}));
    return partitions?.reduce((/** @type {number} */ sum, /** @type {any} */ { deleted }) => sum + deleted, 0) ?? null;
  }

  async function store(/** @type {string} */ key, /** @type {string | null} */ value) {
    await call('PATCH', path, { configs: { [key]: value } });
    announce(value === null ? `${key} was reset to its default.` : `${key} is now ${readable(key, value) ?? value}.`);
    await load();
  }

  function change(/** @type {Setting} */ entry) {
    const meaning = h('small', { role: 'status' });
    const input = h('input', { type: 'text', value: entry.value ?? '', spellcheck: 'false', autocomplete: 'off', name: 'value', oninput: tell });
    function tell() {
      say(meaning, readable(entry.name, written(entry.name, input.value).trim()) ?? '');
    }
    tell();
    dialog(`Change ${entry.name}`, h('p', { class: 'note' }, entry.meaning), formOf(() => set(entry.name, written(entry.name, input.value)), [h('div', { class: 'field' }, field('Value', input, unitHint(entry.name)), meaning)], h('button', { class: 'main' }, 'Save')));
    input.select();
  }

  load();
  return [h('div', { class: 'tools' }, search, h('label', { class: 'check' }, own, `Only settings of this ${kind}`)), problem.element, nothing, ...groups.map(({ element }) => element)];
}

/** The readable form, with the value as it is written beside it. */
function valueOf(/** @type {Setting} */ entry, /** @type {any} */ before) {
  const box = before ?? h('div', { class: 'value' }, h('span'), h('code'));
  const words = readable(entry.name, entry.value);
  say(box.children[0], words ?? '');
  say(box.children[1], entry.value === '' ? '(empty)' : entry.value ?? (entry.source === 'default' ? '(not set)' : '(secret)'));
  return box;
}
