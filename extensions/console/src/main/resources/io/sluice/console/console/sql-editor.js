// SPDX-License-Identifier: Apache-2.0
/** A text area with colours. Its own text is invisible; a coloured copy lies under it, and gives it its height. */
import { h } from './dom.js';
import { tokens } from './sql-text.js';

/** A longer script has no colours, because each key would make thousands of elements. */
const COLOURED_MAX = 20_000;

/** @param {string} script */
export function coloured(script) {
  if (script.length > COLOURED_MAX) return [script];
  return [...tokens(script)].map(({ text, kind }) => (kind && kind !== 'space' ? h('span', { class: kind }, text) : text));
}

export class Editor {
  #copy = h('pre', { 'aria-hidden': 'true' });
  #input = h('textarea', {
    name: 'sql', 'aria-label': 'SQL', 'data-search': true, spellcheck: 'false', autocapitalize: 'none', autocomplete: 'off', autocorrect: 'off',
    placeholder: 'SELECT * FROM orders EMIT CHANGES;', oninput: () => this.#paint(),
  });
  element = h('div', { class: 'editor' }, h('div', null, this.#copy, this.#input));

  /** @param {string} text */
  constructor(text) {
    this.#input.value = text;
    this.#paint();
  }

  get text() {
    return this.#input.value;
  }

  /** The selection if there is one, and otherwise everything. */
  get chosen() {
    const { value, selectionStart: start, selectionEnd: end } = this.#input;
    return start < end ? { start, text: value.slice(start, end) } : { start: 0, text: value };
  }

  /** @param {string} text */
  replace(text) {
    this.#input.select();
    this.insert(text);
  }

  /** As if it were typed, because only that can be undone. @param {string} text */
  insert(text) {
    this.#input.focus();
    if (document.activeElement !== this.#input || !document.execCommand('insertText', false, text)) {
      this.#input.setRangeText(text, this.#input.selectionStart, this.#input.selectionEnd, 'end');
    }
    this.#paint();
  }

  /** Underlines the word at a place, and tells its line and column. @param {number} index */
  point(index) {
    const { text } = this;
    const end = index + (/^\s*(?:[\p{L}\w]+|`[^`\n]*`|.)?/u.exec(text.slice(index))[0].length);
    this.#copy.replaceChildren(...coloured(text.slice(0, index)), h('mark', null, text.slice(index, end) || ' '), ...coloured(text.slice(end)), '\n');
    this.#input.setSelectionRange(index, index);
    const lines = text.slice(0, index).split('\n');
    return `Line ${lines.length}, column ${[...lines.at(-1)].length + 1}`;
  }

  #paint() {
    this.#copy.replaceChildren(...coloured(this.text), '\n');
  }
}
