// SPDX-License-Identifier: Apache-2.0
/** The record inspector: everything about one record, key and value as JSON, text, a number or hex. */
import { hex, hexOf, indented, isReadable, json, numbers, SHOWN_MAX, text } from './bytes.js';
import { isDecoded, stored, whyNotDecoded } from './decoded.js';
import { announce, h, say } from './dom.js';
import { count, bytes as sized, time } from './format.js';
import { jsonTree } from './json-tree.js';
import { sendAgain } from './produce.js';
import { copy, copyRecords, download, downloadRecords } from './save.js';
import { schemaPage } from './schema-api.js';

/** @typedef {import('./newest.js').TopicRecord} TopicRecord */
/** @typedef {import('./decoded.js').Part} Part */

const utf8 = new TextEncoder();

/** @param {{ resend?: boolean, onField?: (path: string) => void }} options `onField` is called when a name in the value is chosen */
export function inspector({ resend = true, onField }) {
  /** The form that was chosen stays for the next record, if that can be shown so. @type {Record<string, string | null>} */
  const wish = { Key: null, Value: null };
  const element = h('aside', { class: 'inspector', 'aria-label': 'Record', hidden: true });
  const close = h('button', { type: 'button', class: 'quiet', 'aria-label': 'Close the record', onclick: () => (element.hidden = true) }, '×');
  return {
    element,
    /** @param {TopicRecord} record */
    show(record) {
      element.hidden = false;
      element.replaceChildren(
        h('div', { class: 'line' }, h('h2', null, `Partition ${record.partition}, offset ${count(record.offset)}`), close),
        actions(record, resend),
        h('dl', { class: 'facts' }, fact('Timestamp', time(record.timestamp)), fact('UTC', new Date(record.timestamp).toISOString()), fact('Key', summary(record, 'key')), fact('Value', summary(record, 'value'))),
        headers(record.headers),
        part('Key', record, wish),
        part('Value', record, wish, onField));
    },
  };
}

/** @param {TopicRecord} record @param {boolean} resend */
function actions(record, resend) {
  const { topic, partition, offset } = record;
  const again = h('button', { type: 'button', title: 'Fill the Produce form with this record', onclick: () => sendAgain(record, again) }, 'Send again…');
  return h('div', { class: 'buttons' },
    resend && again,
    h('button', { type: 'button', title: 'Copy the record as JSON', onclick: () => copyRecords([record], 'the record') }, 'Copy'),
    h('button', { type: 'button', title: 'Download the record as JSON', onclick: () => downloadRecords([record], `${topic}-${partition}-${offset}.json`) }, 'Download'));
}

/** @param {string} name @param {string | HTMLElement} value */
const fact = (name, value) => h('div', null, h('dt', null, name), h('dd', null, value));

/** Its schema, or else its size. @param {TopicRecord} record @param {Part} name */
function summary(record, name) {
  const id = record[`${name}Schema`];
  if (id != null) return h('a', { href: schemaPage(id, `${record.topic}-${name}`) }, `schema ${id}`);
  return record[name] == null ? 'none' : sized(record[name].length);
}

/** @param {TopicRecord['headers']} list */
function headers(list) {
  if (!list.length) return h('p', { class: 'note' }, 'No headers.');
  return h('section', null, h('h3', null, 'Headers'),
    h('dl', { class: 'pairs' }, list.map(([name, value]) => h('div', null, h('dt', null, name), h('dd', { class: 'mono' }, header(value))))));
}

/** @param {Uint8Array | string | null} value */
function header(value) {
  if (value == null) return 'null';
  const bytes = typeof value === 'string' ? utf8.encode(value) : value;
  const found = text(bytes);
  return isReadable(found) ? found : hex(bytes);
}

/** @param {string} title @param {TopicRecord} record @param {Record<string, string | null>} wish @param {(path: string) => void} [onField] */
function part(title, record, wish, onField) {
  const name = /** @type {Part} */ (title.toLowerCase());
  const bytes = record[name];
  const reason = whyNotDecoded(record, name);
  if (bytes == null) return h('section', null, h('h3', null, title), h('p', { class: 'note' }, title === 'Key' ? 'No key.' : 'No value: a tombstone.'));
  const found = text(bytes);
  const laidOut = bytes.length <= SHOWN_MAX ? json(bytes) : null;
  const number = isDecoded(record, name) ? null : numbers(bytes);
  /** @type {Record<string, boolean>} */
  const forms = { JSON: laidOut != null, Text: found != null, ...(number && { Number: true }), Hex: true };
  const exact = () => stored([record]).then(([original]) => original[name]);
  const box = h('pre', { tabindex: '0', 'aria-label': title });
  const buttons = Object.keys(forms).map((form) => h('button', { type: 'button', disabled: !forms[form], onclick: () => choose((wish[title] = form)) }, form));
  const note = h('p', { class: 'note' });
  let chosen = '';
  /** What is too long for the page is not too long for the clipboard. */
  let copied = () => '';
  const choose = async (/** @type {string} */ form) => {
    chosen = form;
    buttons.forEach((button) => button.setAttribute('aria-pressed', String(button.textContent === form)));
    const shown = form === 'Hex' && isDecoded(record, name) ? await exact().catch((error) => error) : bytes;
    if (chosen !== form) return;
    const laid = () => ({
      JSON: () => jsonTree(laidOut, onField),
      Text: () => found.slice(0, SHOWN_MAX),
      Number: () => `integer  ${number.integer}${number.float ? `\nfloat    ${number.float}` : ''}`,
      Hex: () => hex(shown.subarray(0, SHOWN_MAX)),
    })[form]();
    box.replaceChildren(h('span', null, shown instanceof Error ? shown.message : laid()));
    const hint = form === 'JSON' && onField ? 'Choose a name to show its field as a column, or a bracket to fold.' : '';
    say(note, shown.length > SHOWN_MAX ? `The first ${sized(SHOWN_MAX)} of ${sized(shown.length)}.` : hint).hidden = !note.textContent;
    copied = { JSON: () => indented(laidOut), Text: () => found, Number: () => number.integer, Hex: () => (shown instanceof Error ? '' : hexOf(shown)) }[form];
  };
  const wished = wish[title];
  choose(wished && forms[wished] ? wished : laidOut != null ? 'JSON' : isReadable(found) ? 'Text' : number ? 'Number' : 'Hex');
  const save = () => exact().then((content) => download(`${record.topic}-${record.partition}-${record.offset}-${name}.bin`, content, 'application/octet-stream'), (error) => announce(error.message, 'bad'));
  return h('section', null,
    h('div', { class: 'line' }, h('h3', null, title),
      h('div', { class: 'buttons' }, h('button', { type: 'button', 'aria-label': `Copy the ${name}`, onclick: () => copy(copied(), `the ${name}`) }, 'Copy'),
        h('button', { type: 'button', 'aria-label': `Save the bytes of the ${name}`, onclick: save }, 'Save'),
        h('div', { class: 'choice', role: 'group', 'aria-label': `${title} as` }, buttons))),
    reason && h('p', { class: 'info' }, `Not decoded: ${reason}`), box, note);
}
