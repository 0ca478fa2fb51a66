// SPDX-License-Identifier: Apache-2.0
/** The fields of JSON, taken from its text: JSON.parse would round long numbers and lose names that are given twice. */

/** `name` is as it is written, and missing in a list. `path` is as a filter has it. @typedef {{ name?: string, path: string, text: string }} JsonField */

const STRUCTURE = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]/g;
const WORD = /^[\p{L}_][\p{L}\p{Nd}_-]*$/u;

/** The members of an object, or the elements of a list. @param {JsonField} parent with valid JSON @returns {JsonField[]} */
export function fieldsOf(parent) {
  const fields = [];
  let [depth, start] = [0, 1];
  let name;
  for (const { 0: token, index } of parent.text.matchAll(STRUCTURE)) {
    if (token.startsWith('"')) continue;
    if ('[{'.includes(token)) depth++;
    else if (depth === 1) {
      const text = parent.text.slice(start, index).trim();
      start = index + 1;
      if (token === ':') name = text;
      else if (text) fields.push({ name, path: parent.path + step(name, fields.length), text });
    }
    if (']}'.includes(token)) depth--;
  }
  return fields;
}

/** @param {string | undefined} written @param {number} index */
function step(written, index) {
  if (written === undefined) return `[${index}]`;
  const name = JSON.parse(written);
  return WORD.test(name) ? `.${name}` : `[${JSON.stringify(name)}]`;
}

/** @param {string} source valid JSON @returns {JsonField} */
export const rootOf = (source) => ({ path: '$', text: source.trim() });

/** The JSON at a path, or undefined. @param {JsonField} root @param {string} path */
export function textAt(root, path) {
  let field = root;
  while (field && field.path !== path) field = fieldsOf(field).find((child) => child.path === path || path.startsWith(`${child.path}.`) || path.startsWith(`${child.path}[`));
  return field?.text;
}
