// SPDX-License-Identifier: Apache-2.0
/** Writes one record at a time. */
import { call, topicPath } from './api.js';
import { isReadable, text, toBase64 } from './bytes.js';
import { stored } from './decoded.js';
import { announce, choice, field, h, say } from './dom.js';
import { clock, count } from './format.js';
import { isShown } from './navigation.js';
import { checkJson, SchemaInput } from './produce-schema.js';
import { subjectsOf } from './schema-api.js';

/** @typedef {import('./newest.js').TopicRecord} TopicRecord */

const KEPT = 20;
const KEYS = { text: 'text', base64: 'base64', empty: 'an empty text', schema: 'JSON with a schema' };
const VALUES = { text: 'text', json: 'JSON (checked)', schema: 'JSON with a schema', base64: 'base64', none: 'none (a tombstone)' };

/** What browsers change in a field of one line, and of many. */
const LINE = /[\r\n]/;
const LINES = /\r/;

/** What the next form begins with, as it was shown and as it is stored. @type {[TopicRecord, TopicRecord] | null} */
let draft = null;

/** Opens the form with all that this record has. @param {TopicRecord} record @param {Element} button */
export function sendAgain(record, button) {
  stored([record]).then(([exact]) => {
    if (!isShown(button)) return;
    draft = [record, exact];
    location.hash = `#/topics/${encodeURIComponent(record.topic)}/produce`;
  }, (error) => announce(error.message, 'bad'));
}

/** @param {string} name of the topic */
export function produce(name) {
  const key = h('input', { type: 'text', spellcheck: 'false', autocomplete: 'off', name: 'key', placeholder: 'no key' });
  const keyKind = choice('key-kind', KEYS);
  const value = h('textarea', { rows: '10', spellcheck: 'false', name: 'value' });
  const valueKind = choice('kind', VALUES);
  const schemas = [new SchemaInput(name, 'key', key, keyKind), new SchemaInput(name, 'value', value, valueKind)];
  const partition = h('input', { type: 'number', min: '0', placeholder: 'chosen by the key', name: 'partition' });
  const pairs = h('div', { class: 'pairs-form' });
  const origin = h('p', { class: 'info', hidden: true });
  const problem = h('p', { class: 'problem', role: 'alert', hidden: true });
  const send = h('button', { class: 'main' }, 'Send');
  const written = h('ol', { class: 'written', role: 'status' });
  const allow = () => {
    key.disabled = keyKind.value === 'empty';
    value.disabled = valueKind.value === 'none';
    for (const schema of schemas) schema.element.hidden = !schema.isChosen;
  };
  keyKind.addEventListener('change', allow);
  valueKind.addEventListener('change', allow);

  const form = h('form', {
    class: 'form', novalidate: true,
    onsubmit: (/** @type {Event} */ event) => { event.preventDefault(); write(); },
    onkeydown: (/** @type {KeyboardEvent} */ event) => { if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) write(); },
  },
  origin,
  h('div', { class: 'two' }, field('Key', key), field('Key is', keyKind)),
  field('Value', value),
  h('div', { class: 'two' }, field('Value is', valueKind), field('Partition', partition)),
  schemas.map((schema) => schema.element),
  h('fieldset', null, h('legend', null, 'Headers'), pairs, h('button', { type: 'button', onclick: () => addPair('', '').firstElementChild.focus() }, 'Add a header')),
  problem,
  h('div', { class: 'line' }, send, h('small', null, 'or press Ctrl+Enter')));

  if (draft?.[0].topic === name) fill(...draft);
  draft = null;
  allow();

  /** @param {TopicRecord} shown @param {TopicRecord} record */
  function fill(shown, record) {
    [key.value, keyKind.value] = record.key?.length === 0 ? ['', 'empty'] : typed(record.key, LINE);
    [value.value, valueKind.value] = record.value ? typed(record.value, LINES) : ['', 'none'];
    for (const schema of schemas) schema.fill(shown, record);
    partition.value = String(record.partition);
    // another key belongs into its own partition, unless the user has chosen one
    const forget = () => (partition.value = '');
    key.addEventListener('input', forget);
    partition.addEventListener('input', () => key.removeEventListener('input', forget));
    for (const [header, content] of record.headers) addPair(header, content);
    say(origin, `A copy of partition ${record.partition}, offset ${count(record.offset)}. Change it as you like.`);
    origin.hidden = false;
  }

  /** @param {string} header @param {Uint8Array | string | null} content */
  function addPair(header, content) {
    const [shown, kind] = content === null ? ['', 'null'] : typeof content === 'string' ? [content, 'text'] : typed(content, LINE);
    const tag = kind !== 'text' && h('span', { class: 'tag' }, kind);
    const row = h('div', { 'data-kind': kind }, h('input', { type: 'text', 'aria-label': 'Name of the header', placeholder: 'name' }), h('input', { type: 'text', 'aria-label': 'Value of the header', placeholder: 'value' }), tag,
      h('button', { type: 'button', 'aria-label': 'Remove this header', class: 'quiet', onclick: () => row.remove() }, '×'));
    const [first, second] = row.children;
    first.value = header;
    second.value = shown;
    second.addEventListener('input', () => {
      if (row.dataset.kind !== 'null') return;
      row.dataset.kind = 'text';
      tag.remove();
    });
    pairs.append(row);
    return row;
  }

  /** As JSON. @param {SchemaInput[]} encoded */
  function record(encoded) {
    /** @type {Record<string, unknown>} */
    const made = {};
    if (keyKind.value === 'empty') made.key = '';
    else if (key.value) made[keyKind.value === 'base64' ? 'keyBase64' : 'key'] = key.value;
    if (valueKind.value === 'json') checkJson('value', value.value);
    if (valueKind.value === 'base64') made.valueBase64 = value.value.replace(/\s/g, '');
    else made.value = valueKind.value === 'none' ? null : value.value;
    if (partition.value !== '') made.partition = Number(partition.value);
    if (pairs.children.length) {
      made.headers = [...pairs.children].map((row) => {
        const [first, second] = row.children;
        return { key: first.value, [row.dataset.kind === 'base64' ? 'valueBase64' : 'value']: row.dataset.kind === 'null' ? null : second.value };
      });
    }
    for (const { part } of encoded) delete made[part];
    return `{${[JSON.stringify(made).slice(1, -1), ...encoded.map((schema) => schema.members())].filter(Boolean).join()}}`;
  }

  async function write() {
    if (send.disabled) return;
    problem.hidden = true;
    send.disabled = true;
    try {
      const encoded = schemas.filter((schema) => schema.isChosen);
      const query = encoded.map(({ part }) => `${part}=schema`).join('&');
      const { results: [place] } = await call('POST', topicPath(name, `/records${query && `?${query}`}`), `[${record(encoded)}]`);
      written.prepend(h('li', null, `${clock(Date.now())}  `,
        h('a', { href: `#/topics/${encodeURIComponent(name)}/records/${place.partition}/${place.offset}` }, `partition ${place.partition}, offset ${count(place.offset)}`)));
      while (written.children.length > KEPT) written.lastElementChild.remove();
    } catch (error) {
      problem.hidden = false;
      say(problem, /** @type {Error} */ (error).message);
    } finally {
      send.disabled = false;
    }
  }

  return {
    element: h('div', { class: 'beside even' }, form, h('section', { 'aria-label': 'Written' }, h('h2', null, 'Written'), written)),
    update() {
      for (const schema of schemas) schema.suggest(subjectsOf(name));
      allow();
    },
    close() {},
  };
}

/** What to put into a field, and its kind. A field that would change the text gets base64. @param {Uint8Array | null} bytes @param {RegExp} changed */
function typed(bytes, changed) {
  if (bytes === null) return ['', 'text'];
  const found = text(bytes);
  return isReadable(found) && !changed.test(found) ? [found, 'text'] : [toBase64(bytes), 'base64'];
}
