// SPDX-License-Identifier: Apache-2.0
import { h, mark } from './dom.js';
import { byTime } from './newest.js';
import { gapRow, recordRow } from './record-row.js';

/** @typedef {import('./newest.js').TopicRecord} TopicRecord */
/** Offsets that were not delivered. @typedef {{partition: number, from: number, to: number, reason: string}} Gap */
/** A row: a record or a gap. @typedef {TopicRecord | {gap: Gap}} Entry */

export const SHOWN_MAX = 500;
/** So that a few hundred large records do not fill the browser's memory. */
export const BYTES_MAX = 32 << 20;

/** A table of records, the newest or the oldest first. It is drawn once a frame, so a fast topic costs no more than a slow one. */
export class RecordList {
  /** Records that were there before the live ones. @type {TopicRecord[]} */
  #past = [];
  /** In the order in which they arrived. @type {Entry[]} */
  #live = [];
  /** @type {WeakMap<Entry, HTMLElement>} */
  #rows = new WeakMap();
  #bytes = 0;
  #newestFirst = true;
  /** @type {import('./record-row.js').Layout} */
  #layout;
  /** @type {TopicRecord | undefined} */
  #chosen;
  #head = h('tr');
  #onRemove;
  /** @type {number | undefined} */
  #frame;
  #body = h('tbody', { class: 'choose' });
  #time = h('th', { scope: 'col', class: 'wide' }, 'Time');

  /**
   * @param {string} topic
   * @param {(record: TopicRecord) => void} onChoose
   * @param {(column: string) => void} onRemove
   */
  constructor(topic, onChoose, onRemove) {
    this.#onRemove = onRemove;
    this.onChoose = onChoose;
    this.#body.addEventListener('click', (/** @type {MouseEvent} */ event) => this.#choose(rowOf(event)));
    this.#body.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => this.#key(event));
    this.element = h('table', { role: 'grid' }, h('caption', { class: 'hidden' }, `Records of ${topic}`), h('thead', null, this.#head), this.#body);
  }

  /** @param {import('./record-row.js').Layout} layout */
  arrange(layout) {
    this.#layout = layout;
    this.#rows = new WeakMap();
    const head = (/** @type {string | null} */ kind, /** @type {any[]} */ ...content) => h('th', { scope: 'col', class: kind }, content);
    const column = (/** @type {string} */ path) => head('column',
      h('button', { type: 'button', class: 'link', 'aria-label': `Hide the column ${path}`, onclick: () => this.#onRemove(path) }, '×'), h('span', { title: path }, lastName(path)));
    this.#head.replaceChildren(head('number', 'Partition'), head('number', 'Offset'), this.#time, head(null, 'Key'), ...(layout.columns.length ? layout.columns.map(column) : [head(null, 'Value')]));
    this.element.style.setProperty('--columns', layout.columns.length);
    this.#draw();
  }

  /** @param {boolean} newestFirst */
  clear(newestFirst) {
    this.#past = [];
    this.#live = [];
    this.#bytes = 0;
    this.#newestFirst = newestFirst;
    mark(this.#time, 'aria-sort', newestFirst ? 'descending' : 'ascending');
    this.#draw();
  }

  /** A live one. @param {Entry} entry */
  add(entry) {
    this.#live.push(entry);
    this.#bytes += size(entry);
    // a page in the background draws nothing
    if (this.#live.length > 2 * SHOWN_MAX || this.#bytes > 2 * BYTES_MAX) this.#trim();
    this.#draw();
  }

  /** @param {TopicRecord[]} past the oldest first */
  addBefore(past) {
    this.#past = past;
    this.#draw();
  }

  /** Other records take the place of the live ones. Gaps stay. @param {TopicRecord[]} records */
  replace(records) {
    this.#live = [...records, ...this.#live.filter((entry) => 'gap' in entry)];
    this.#draw();
  }

  get isFull() {
    return this.#live.length >= SHOWN_MAX || this.#bytes >= BYTES_MAX;
  }

  get length() {
    return this.#past.length + this.#live.length;
  }

  /** What is shown, in this order. @returns {TopicRecord[]} */
  get records() {
    this.#trim();
    return this.#inOrder().flatMap((entry) => ('gap' in entry ? [] : [entry]));
  }

  /** The focus goes back to the record that was chosen. */
  focus() {
    /** @type {HTMLElement | null} */ (this.#body.querySelector('[aria-selected]'))?.focus();
  }

  /** Only the newest stay. A page that is read forward ends when it is full. */
  #trim() {
    if (!this.#newestFirst) return;
    const all = [...this.#past, ...this.#live];
    let first = all.length;
    this.#bytes = 0;
    while (first > 0 && all.length - first < SHOWN_MAX && (this.#bytes === 0 || this.#bytes + size(all[first - 1]) <= BYTES_MAX)) this.#bytes += size(all[--first]);
    this.#live = this.#live.slice(Math.max(0, first - this.#past.length));
    this.#past = this.#past.slice(first);
  }

  #inOrder() {
    const all = [...this.#past, ...this.#live];
    // partitions are read in turn, and what was there already is in no order between them
    return this.#newestFirst ? all.reverse() : all.sort((a, b) => ('gap' in a || 'gap' in b ? Number('gap' in b) - Number('gap' in a) : byTime(a, b)));
  }

  #draw() {
    if (this.#frame !== undefined) return;
    this.#frame = requestAnimationFrame(() => {
      this.#frame = undefined;
      this.#trim();
      const rows = this.#inOrder().map((entry) => this.#row(entry));
      const shown = new Set(rows);
      for (const row of [...this.#body.children]) if (!shown.has(row)) row.remove();
      // rows that stay are not moved: they keep the focus
      let next = this.#body.firstElementChild;
      for (const row of rows) {
        if (row === next) next = next.nextElementSibling;
        else this.#body.insertBefore(row, next);
      }
      const first = this.#body.querySelector('.record');
      if (first && !this.#body.querySelector('[tabindex="0"]')) mark(first, 'tabindex', '0');
    });
  }

  /** @param {Entry} entry */
  #row(entry) {
    let row = this.#rows.get(entry);
    if (!row) this.#rows.set(entry, row = 'gap' in entry ? gapRow(entry.gap, this.#layout) : recordRow(entry, this.#layout));
    if (entry === this.#chosen) mark(row, 'aria-selected', 'true');
    return row;
  }

  /** @param {any} row */
  #choose(row) {
    if (!row?.record) return;
    for (const other of this.#body.querySelectorAll('[aria-selected], [tabindex="0"]')) {
      mark(other, 'aria-selected', null);
      mark(other, 'tabindex', '-1');
    }
    mark(row, 'aria-selected', 'true');
    mark(row, 'tabindex', '0');
    this.#chosen = row.record;
    this.onChoose(row.record);
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    const step = /** @type {Record<string, string>} */ ({ ArrowDown: 'nextElementSibling', ArrowUp: 'previousElementSibling' })[event.key];
    if (event.key === 'Enter' || event.key === ' ') this.#choose(rowOf(event));
    else if (step) {
      let other = rowOf(event)[step];
      while (other && !other.record) other = other[step];
      this.#choose(other);
      other?.focus();
    } else return;
    event.preventDefault();
  }
}

/** A column is too narrow for a whole path. @param {string} path */
const lastName = (path) => /\.([^."]+)$/.exec(path)?.[1] ?? /\[("(?:[^"\\]|\\.)*")\]$/.exec(path)?.[1] ?? path;

/** @param {Event} event @returns {any} */
const rowOf = (event) => /** @type {Element} */ (event.target).closest('tr');

/** @param {Entry} entry */
const size = (entry) => ('gap' in entry ? 0 : (entry.key?.length ?? 0) + (entry.value?.length ?? 0));
