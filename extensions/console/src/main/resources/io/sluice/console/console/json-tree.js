// SPDX-License-Identifier: Apache-2.0
/** JSON whose objects and lists fold. Its text is that of `pretty`, so it can be selected and copied. */
import { h, mark } from './dom.js';
import { fieldsOf, rootOf } from './json-fields.js';

/** What is deeper stays on one line. */
const DEPTH_MAX = 32;

/** @param {string} source valid JSON @param {(path: string) => void} [onName] makes the names buttons */
export const jsonTree = (source, onName) => node(rootOf(source), 0, onName);

/** @param {import('./json-fields.js').JsonField} field @param {number} depth @param {(path: string) => void} [onName] @returns {Node} */
function node(field, depth, onName) {
  const { text, path } = field;
  if (!'[{'.includes(text[0])) return h('span', { class: text[0] === '"' ? 'string' : /^[tfn]/.test(text) ? 'word' : 'figure' }, text);
  if (depth === DEPTH_MAX) return h('span', null, text);
  const fields = fieldsOf(field);
  if (!fields.length) return h('span', null, text[0] + text.at(-1));
  const line = (/** @type {number} */ level) => '\n' + '  '.repeat(level);
  const inside = h('span');
  fields.forEach((child, i) => inside.append(i ? ',' : '', line(depth + 1), ...named(child, onName), node(child, depth + 1, onName)));
  inside.append(line(depth));
  const fold = h('button', { type: 'button', class: 'fold', 'aria-expanded': 'true', 'aria-label': `Contents of ${path}` }, text[0]);
  fold.addEventListener('click', () => {
    inside.hidden = !inside.hidden;
    mark(fold, 'aria-expanded', String(!inside.hidden));
  });
  return h('span', null, fold, inside, text.at(-1));
}

/** @param {import('./json-fields.js').JsonField} field @param {(path: string) => void} [onName] */
function named({ name, path }, onName) {
  if (name === undefined) return [];
  return [onName ? h('button', { type: 'button', class: 'name', title: `Show ${path} as a column, or hide it`, onclick: () => onName(path) }, name) : h('span', { class: 'name' }, name), ': '];
}
