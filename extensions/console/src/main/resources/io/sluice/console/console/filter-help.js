// SPDX-License-Identifier: Apache-2.0
/** The language of filters, by examples. */
import { dialog, h } from './dom.js';

const EXAMPLES = [
  ['$.status == "PAID"', 'a field of the JSON in the value; also != < <= > >='],
  ['$.items[0].price > 9.5', 'a field in a list or an object'],
  ['$["first name"] in ["Ann", "Bob"]', 'one of several values'],
  ['$.tags contains "new"', 'a list with this element, or a text with this part'],
  ['$.note icontains "urgent"', 'a text with this part, in upper or lower case'],
  ['$.coupon', 'the field exists'],
  ['key startsWith "eu-"', 'the key as text'],
  ['key glob "order-*-2?"', '* is any text, and ? is one character'],
  ['headers.source == "web"', 'a header'],
  ['value == null', 'tombstones'],
  ['partition == 0 && !($.test || $.amount < 1)', 'and, not, or'],
];

/** @param {(example: string) => void} use */
export function filterHelp(use) {
  const example = (/** @type {string} */ text) => h('button', { type: 'button', class: 'link mono', onclick: () => { box.close(); use(text); } }, text);
  const box = dialog('Filters', h('p', { class: 'note' }, 'The broker sends only the records that match. Choose an example to begin with. A number is never equal to a text.'),
    h('dl', { class: 'examples-of-filters' }, EXAMPLES.map(([text, meaning]) => h('div', null, h('dt', null, example(text)), h('dd', { class: 'note' }, meaning)))),
    h('div', { class: 'line' }, h('button', { type: 'button', onclick: () => box.close() }, 'Close')));
}
