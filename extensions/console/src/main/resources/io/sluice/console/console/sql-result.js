// SPDX-License-Identifier: Apache-2.0
/** The rows of one statement. Those of a live table change in place. */
import { h, mark, say, Table } from './dom.js';
import { count, plural, time } from './format.js';
import { isNumber } from './sql-text.js';

/** @typedef {import('./sql-text.js').Column} Column */
/** @typedef {{ key: unknown, place: number, values: any[] }} Row */

const ROWS_MAX = 500;
const CELLS_MAX = 20_000;
const CHARACTERS_MAX = 500;
const DRAW_MS = 150;
const FLASH_MS = 900;
const calm = matchMedia('(prefers-reduced-motion: reduce)');

/** These have milliseconds since 1970. @param {Column} column */
const isTime = ({ name, type }) => type === 'BIGINT' && /^(WINDOWSTART|WINDOWEND|ROWTIME)$/.test(name);

function shown(/** @type {unknown} */ value) {
  const text = typeof value === 'object' ? JSON.stringify(value) : String(value);
  return text.length > CHARACTERS_MAX ? `${text.slice(0, CHARACTERS_MAX)}…` : text;
}

export class Result {
  /** By key, the one that changed last at the end. @type {Map<unknown, Row>} */
  #rows = new Map();
  #received = 0;
  #isCut = false;
  #hasEnded = false;
  /** The largest value of the column with bars. */
  #largest = 0;
  #timer; #table; #max; #kind; #barred;
  #state = h('span', { class: 'status' });
  #note = h('span', { class: 'note' });

  /** @param {Column[]} columns @param {'table' | 'stream' | 'fixed'} kind a live table, a live stream, or rows that do not change */
  constructor(columns, kind) {
    this.#kind = kind;
    this.#max = Math.min(ROWS_MAX, Math.floor(CELLS_MAX / columns.length));
    this.#barred = kind === 'table' && isNumber(columns.at(-1)) && !columns.at(-1).key && !isTime(columns.at(-1)) ? columns.length - 1 : -1;
    this.#table = new Table(columns.map((column, i) => ({
      title: column.name,
      hint: column.type,
      kind: isNumber(column) ? `number${i === this.#barred ? ' barred' : ''}` : 'text',
      sort: (/** @type {Row} */ row) => (isNumber(column) ? Number(row.values[i]) : shown(row.values[i])),
      cell: (/** @type {Row} */ row, /** @type {HTMLElement} */ before) =>
        this.#cell(isTime(column) && row.values[i] !== null ? time(Number(row.values[i])) : row.values[i], i, before),
    })), { key: (row) => row.key, caption: 'Result', empty: () => (this.#hasEnded || kind === 'fixed' ? 'No rows.' : 'Waiting for records…') });
    this.element = h('section', { class: 'result' }, h('p', { class: 'line' }, this.#state, this.#note), this.#table.element);
    this.#draw();
  }

  /** False if there is no room, and later rows are of no interest. @param {any[]} values @param {string} [key] */
  add(values, key, isDeleted = false) {
    const id = this.#kind === 'table' && key !== undefined ? key : this.#received;
    const place = this.#rows.get(id)?.place ?? this.#received;
    this.#received++;
    this.#rows.delete(id);
    if (!isDeleted) this.#rows.set(id, { key: id, place, values });
    if (this.#rows.size > this.#max) {
      this.#isCut = true;
      this.#rows.delete(this.#kind === 'fixed' ? id : this.#rows.keys().next().value);
    }
    this.#timer ??= setTimeout(() => this.#draw(), DRAW_MS);
    return !this.#isCut || this.#kind !== 'fixed';
  }

  end() {
    this.#hasEnded = true;
    this.#draw();
  }

  #draw() {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const isFixed = this.#kind === 'fixed';
    const rows = [...this.#rows.values()].sort((a, b) => (isFixed ? a.place - b.place : b.place - a.place));
    this.#largest = Math.max(0, ...rows.map((row) => Number(row.values[this.#barred]) || 0));
    this.#table.update(rows);
    say(this.#state, isFixed ? 'Result' : this.#hasEnded ? 'Ended' : 'Live');
    mark(this.#state, 'data-state', !isFixed && (this.#hasEnded ? 'ended' : 'live'));
    const size = count(rows.length);
    const cut = { fixed: `The first ${size} rows; there are more`, stream: `The newest ${size} of ${count(this.#received)} rows`, table: `The ${size} rows that changed last` };
    say(this.#note, (this.#isCut ? cut[this.#kind] : plural(rows.length, 'row')) + (this.#kind === 'table' ? ` · ${plural(this.#received, 'change')}` : ''));
  }

  /** @param {unknown} value @param {number} column @param {HTMLElement} [before] */
  #cell(value, column, before) {
    const cell = before ?? h('span');
    const text = shown(value);
    if (before && before.textContent !== text && !calm.matches) cell.animate({ color: ['var(--good)', 'var(--ink)'] }, FLASH_MS);
    mark(cell, 'class', value === null && 'null');
    if (column === this.#barred) cell.style.setProperty('--share', String(Math.max(0, Number(value) / this.#largest || 0)));
    return say(cell, text);
  }
}
