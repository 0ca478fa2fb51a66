// SPDX-License-Identifier: Apache-2.0
/** A list that the node searches, sorts and serves a page at a time. The address holds its search and its order. */
import { withQuery } from './api.js';
import { h, say, Table } from './dom.js';
import { count, plural } from './format.js';
import { failureLine } from './forms.js';
import { rewrite } from './navigation.js';
import { Pager } from './pager.js';
import { samples } from './samples.js';

const PAGE = 100;
/** Typing is sent to the node after this pause. */
const TYPING_MS = 150;

/** A field that tells its text when the typing pauses. @param {string} label @param {(text: string) => void} changed */
export function searchBox(label, changed, placeholder = 'Name') {
  let timer;
  const oninput = () => {
    clearTimeout(timer);
    timer = setTimeout(() => changed(box.value.trim()), TYPING_MS);
  };
  const box = h('input', { type: 'search', placeholder, 'aria-label': label, 'data-search': true, oninput });
  return box;
}

export class List {
  /** The answer that is shown. @type {any} */
  page;
  /** The parameters that the user has chosen. @type {Record<string, string>} */
  view;
  #options;
  #table;
  #pager = new Pager();
  #failure = failureLine();
  #note = h('p', { class: 'note' });

  /**
   * @param {any[]} columns see `Table`
   * @param {URLSearchParams} address
   * @param {{ path: string, member: string, noun: string, caption: string, key: (item: any) => any, empty: () => any, query?: Record<string, string>, stacked?: boolean, placeholder?: string,
   *   note?: (page: any) => string | false }} options `member` has the rows of an answer
   */
  constructor(columns, address, options) {
    this.#options = options;
    this.view = { search: address.get('search') ?? '' };
    const column = columns.findIndex(({ by }) => by && by === (address.get('sort') ?? 'name'));
    const down = address.get('order') === 'desc';
    if (column >= 0 && address.has('sort')) Object.assign(this.view, { sort: columns[column].by, order: down ? 'desc' : '' });
    this.search = searchBox(`${options.caption} by name`, (search) => this.choose({ search }), options.placeholder);
    this.search.value = this.view.search;
    this.#table = new Table(columns, {
      ...options,
      sorted: column < 0 ? undefined : { column, down },
      empty: () => (this.view.search ? `No ${options.noun} matches "${this.view.search}".` : options.empty()),
      onsort: (sort, isDown) => this.choose({ sort, order: isDown ? 'desc' : '' }),
    });
    this.element = h('div', { class: 'parts' }, this.#failure.element, this.#table.element, h('div', { class: 'line' }, this.#note, this.#pager.element));
  }

  /** @param {Record<string, string>} parameters */
  choose(parameters) {
    Object.assign(this.view, parameters);
    rewrite(this.element, withQuery(location.hash.split('?')[0], this.view));
    this.#pager.restart();
  }

  update() {
    const { path, member, noun, query, note } = this.#options;
    const skip = Number(this.#pager.cursor ?? 0);
    const { value: page, error } = samples.read(withQuery(path, { ...query, ...this.view, offset: skip, limit: PAGE }));
    this.#failure.tell(error);
    this.#table.element.hidden = Boolean(error) && !this.page;
    if (!page) return;
    const rows = page[member];
    // the last rows were deleted
    if (skip && !rows.length) return this.#pager.restart();
    this.page = page;
    this.#table.update(rows);
    this.#pager.update(skip + PAGE < page.total ? skip + PAGE : undefined);
    const shown = rows.length < page.total ? `${count(skip + 1)} to ${count(skip + rows.length)} of ` : '';
    say(this.#note, [page.total > 0 && `${shown}${plural(page.total, noun)}.`, page.missing?.length > 0 && `Node ${page.missing.join(', ')} did not answer, so the list may be incomplete.`, note?.(page)].filter(Boolean).join(' '));
  }
}
