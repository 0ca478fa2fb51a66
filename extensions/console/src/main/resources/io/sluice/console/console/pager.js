// SPDX-License-Identifier: Apache-2.0
/** The place in a list that the node serves a page at a time. */
import { h, say } from './dom.js';
import { samples } from './samples.js';

export class Pager {
  /** Where each page after the first begins, up to the current one. @type {(string | number)[]} */
  #cursors = [];
  /** @type {string | number | undefined} */
  #following;
  #number = h('span', { class: 'note' });
  #previous = h('button', { type: 'button', onclick: () => this.#go(this.#cursors.slice(0, -1)) }, 'Previous');
  #next = h('button', { type: 'button', onclick: () => this.#following !== undefined && this.#go([...this.#cursors, this.#following]) }, 'Next');
  element = h('nav', { class: 'buttons pager', 'aria-label': 'Pages of the list', hidden: true }, this.#previous, this.#number, this.#next);

  /** Where the current page begins; undefined for the first. */
  get cursor() {
    return this.#cursors.at(-1);
  }

  /** Goes back to the first page. */
  restart() {
    this.#go([]);
  }

  /** The current page has arrived. @param {string | number} [following] where the next one begins */
  update(following) {
    this.#following = following;
    this.#previous.disabled = !this.#cursors.length;
    this.#next.disabled = following === undefined;
    this.element.hidden = this.#previous.disabled && this.#next.disabled;
    say(this.#number, `Page ${this.#cursors.length + 1}`);
  }

  /** @param {(string | number)[]} cursors */
  #go(cursors) {
    this.#cursors = cursors;
    this.#following = undefined;
    samples.redraw();
  }
}
