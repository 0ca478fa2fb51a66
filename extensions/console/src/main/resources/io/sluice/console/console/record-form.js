// SPDX-License-Identifier: Apache-2.0
/** The form above the records. All that it holds is a view, which is written as the query of an address. */
import { choice, field, h } from './dom.js';
import { filterHelp } from './filter-help.js';
import { KEY_FORMS } from './record-row.js';

const PLACES = { newest: 'the newest, then live', latest: 'new records only', earliest: 'the beginning', hour: 'the last hour', time: 'a date and time', offset: 'an offset' };
export const HOUR_MS = 3_600_000;
const MINUTE_MS = 60_000;

/** A field of the form, with a class for its place in it. @param {string} name @param {string} label @param {HTMLElement} control */
function part(name, label, control) {
  const made = field(label, control);
  made.classList.add(name);
  return made;
}

/** As a field for date and time has it. @param {number} ms */
const local = (ms) => new Date(ms - new Date(ms).getTimezoneOffset() * MINUTE_MS).toISOString().slice(0, 19);

/** @param {string | null} text */
const whole = (text) => (text && /^\d{1,15}$/.test(text) ? text : '');

/** @param {string} text */
const quoted = (text) => `"${text.replace(/["\\]/g, '\\$&')}"`;

export class RecordForm {
  from = choice('from', PLACES);
  offset = h('input', { type: 'number', min: '0' });
  partition = choice('partition', { '': 'all' });
  search = h('input', { type: 'text', spellcheck: 'false', autocomplete: 'off', 'data-search': true, placeholder: 'text in keys and values' });
  policy = choice('policy', { pause: 'pause the stream', drop: 'skip to the newest' });
  /** It is shown beside the list. */
  uncommitted = h('input', { type: 'checkbox' });
  #time = h('input', { type: 'datetime-local', step: '1' });
  #filter = h('input', { type: 'text', spellcheck: 'false', autocomplete: 'off', placeholder: '$.amount > 100 && key startsWith "eu-"' });
  #keys = choice('keys', KEY_FORMS);
  /** @type {string[]} */
  #columns;
  #onLayout;

  /**
   * @param {URLSearchParams} view what it does not understand is left out
   * @param {() => void} onRead other records are wanted
   * @param {() => void} onLayout the same records are to be shown in another way
   * @param {HTMLElement} saved the saved views
   */
  constructor(view, onRead, onLayout, saved) {
    this.#onLayout = onLayout;
    this.#fill(view);
    const time = part('time', 'Date and time', this.#time);
    const offset = part('offset', 'Offset', this.offset);
    const policy = field("If the page can't keep up", this.policy);
    const choose = () => {
      time.hidden = this.from.value !== 'time';
      offset.hidden = this.from.value !== 'offset';
      policy.hidden = !this.isLive;
    };
    choose();
    this.from.addEventListener('change', choose);
    for (const control of [this.from, this.partition, this.policy, this.uncommitted]) control.addEventListener('change', onRead);
    this.#keys.addEventListener('change', onLayout);
    const help = h('button', { type: 'button', class: 'link', 'aria-haspopup': 'dialog', onclick: () => filterHelp((example) => { this.#filter.value = example; this.#filter.focus(); }) }, 'Help with filters');
    const options = h('div', { class: 'tools options', hidden: true }, field('Keys as', this.#keys), policy);
    const more = h('button', { type: 'button', class: 'link', 'aria-expanded': 'false', onclick: () => more.setAttribute('aria-expanded', String(!options.toggleAttribute('hidden'))) }, 'Options');
    this.element = h('form', { class: 'tools reading', onsubmit: (/** @type {Event} */ event) => { event.preventDefault(); onRead(); } },
      part('start', 'Start at', this.from), time, offset, part('partition', 'Partition', this.partition), part('search', 'Search', this.search), part('filter', 'Filter', this.#filter),
      h('button', { class: 'main' }, 'Read'), h('div', { class: 'views' }, saved, help, more), options);
  }

  /** @param {URLSearchParams} view */
  #fill(view) {
    const partition = whole(view.get('partition'));
    if (partition) this.partition.append(h('option', { value: partition }, partition));
    for (const select of [this.from, this.partition, this.policy, this.#keys]) {
      select.value = view.get(select.name);
      if (select.selectedIndex < 0) select.selectedIndex = 0;
    }
    this.#time.value = local(Number(whole(view.get('time')) || Date.now() - HOUR_MS));
    this.offset.value = whole(view.get('offset')) || '0';
    this.search.value = view.get('search') ?? '';
    this.#filter.value = view.get('filter') ?? '';
    this.uncommitted.checked = view.get('isolation') === 'read_uncommitted';
    this.#columns = [...new Set(view.getAll('column'))];
  }

  /** Without what is as by default. */
  get view() {
    const chosen = [this.from, this.partition, this.policy, this.#keys].filter((select) => select.selectedIndex > 0).map((select) => [select.name, select.value]);
    return new URLSearchParams([
      ...chosen,
      ['time', this.from.value === 'time' && String(this.timestamp)], ['offset', this.from.value === 'offset' && this.offset.value],
      ['search', this.search.value], ['filter', this.#filter.value.trim()], ['isolation', this.uncommitted.checked && 'read_uncommitted'],
      ...this.#columns.map((path) => ['column', path]),
    ].filter(([, value]) => value));
  }

  /** @returns {import('./record-row.js').Layout} */
  get layout() {
    return { sought: this.search.value, columns: this.#columns, keys: this.#keys.value };
  }

  /** Whether new records come on top. */
  get isLive() {
    return ['newest', 'latest'].includes(this.from.value);
  }

  get timestamp() {
    return Math.max(0, new Date(this.#time.value).getTime() || 0);
  }

  /** The filter and the search as one expression. */
  get expression() {
    const filter = this.#filter.value.trim();
    if (!this.search.value) return filter;
    const text = quoted(this.search.value);
    // the filter comes first, so that the broker names the right character if it is wrong
    return (filter && (filter.includes('||') ? `(${filter}) && ` : `${filter} && `)) + `(key icontains ${text} || value icontains ${text})`;
  }

  /** @param {string} path */
  toggleColumn(path) {
    this.#columns = this.#columns.includes(path) ? this.#columns.filter((other) => other !== path) : [...this.#columns, path];
    this.#onLayout();
  }

  /** @param {number} partitions how many the topic has */
  offer(partitions) {
    const { value } = this.partition;
    this.partition.replaceChildren(h('option', { value: '' }, 'all'));
    for (let partition = 0; partition < partitions; partition++) this.partition.append(h('option', { value: String(partition) }, String(partition)));
    this.partition.value = value;
  }
}
