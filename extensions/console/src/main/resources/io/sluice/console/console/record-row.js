// SPDX-License-Identifier: Apache-2.0
/** What the list of records shows of one record. */
import { hexLine, isReadable, json, numbers, preview, text } from './bytes.js';
import { h } from './dom.js';
import { count, moment, plural } from './format.js';
import { rootOf, textAt } from './json-fields.js';
import { between } from './lag.js';

/** `sought` is marked, `columns` are paths in the value, and `keys` is one of KEY_FORMS. @typedef {{ sought: string, columns: string[], keys: string }} Layout */

export const KEY_FORMS = { auto: 'text, or an integer if binary', integer: 'integer', float: 'floating-point number', hex: 'hex' };
const PREVIEW = 240;
/** Characters before a text that was searched for, or the end of the column would hide it. */
const BEFORE = 40;

/** @param {import('./newest.js').TopicRecord} record @param {Layout} layout */
export function recordRow(record, layout) {
  const { partition, offset, timestamp, key } = record;
  return Object.assign(h('tr', { class: 'record', tabindex: '-1' },
    h('td', { class: 'number' }, String(partition)), h('td', { class: 'number' }, count(offset)), h('td', { class: 'wide mono cut' }, moment(timestamp)),
    cell(key ? keyOf(key, layout) : h('i', null, 'none')), valueCells(record.value, layout)), { record });
}

/** @param {any} content @param {number} [colspan] */
const cell = (content, colspan) => h('td', { class: 'mono cut', colspan }, content);

/** @param {Uint8Array} bytes @param {Layout} layout */
function keyOf(bytes, { keys, sought }) {
  if (keys === 'hex') return hexLine(bytes);
  const number = keys === 'auto' && isReadable(text(bytes)) ? undefined : numbers(bytes)?.[keys === 'float' ? 'float' : 'integer'];
  return number ? h('span', { class: 'figure', title: hexLine(bytes) }, number) : line(bytes, sought);
}

/** A value that is not JSON has no fields, and takes the room of all columns. @param {Uint8Array | null} value @param {Layout} layout */
function valueCells(value, { columns, sought }) {
  const source = columns.length ? json(value) : null;
  if (source === null) return [cell(value ? line(value, sought) : h('i', null, 'tombstone'), columns.length || undefined)];
  return columns.map((path) => {
    const found = textAt(rootOf(source), path) ?? '';
    return cell(marked(found.startsWith('"') ? JSON.parse(found) : found, sought));
  });
}

/** @param {Uint8Array} bytes @param {string} sought */
function line(bytes, sought) {
  const found = sought ? text(bytes) : null;
  return isReadable(found) ? marked(found, sought) : preview(bytes, PREVIEW);
}

/** With the text that was searched for in sight. @param {string} found @param {string} sought */
function marked(found, sought) {
  const oneLine = (/** @type {number} */ from, /** @type {number} */ to) => found.slice(from, to).replace(/\s+/g, ' ');
  const match = sought && new RegExp(sought.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'), 'iu').exec(found);
  if (!match) return oneLine(0, PREVIEW) + (found.length > PREVIEW ? '…' : '');
  const from = match.index < BEFORE ? 0 : match.index - BEFORE / 2;
  const end = match.index + match[0].length;
  return [(from > 0 ? '…' : '') + oneLine(from, match.index), h('mark', null, match[0]), oneLine(end, end + PREVIEW)];
}

/** @param {import('./record-list.js').Gap} gap @param {Layout} layout */
export function gapRow({ partition, from, to, reason }, { columns }) {
  return h('tr', { class: 'gap' }, h('td', { class: 'number' }, String(partition)),
    h('td', { colspan: 3 + (columns.length || 1) }, `${plural(between(from, to), 'offset')} from ${count(from)} on ${reason === 'dropped' ? 'skipped: the page was too slow' : 'deleted before they could be read'}`));
}
