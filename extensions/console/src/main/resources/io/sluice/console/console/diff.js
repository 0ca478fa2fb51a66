// SPDX-License-Identifier: Apache-2.0
/** The difference between two texts, by lines. */

/** @typedef {{ kind: 'same' | 'removed' | 'added', lines: string[] }} Run */

/** Pairs of lines that are compared. A larger change is shown as one block. */
const PAIRS_MAX = 16_000_000;

/** A line of JSON gets a comma when another follows, which is no change. @param {string} line */
const bare = (line) => line.replace(/,$/, '');

/** @param {string[]} before @param {string[]} after @returns {Run[]} */
export function diff(before, after) {
  const [a, b] = [before.map(bare), after.map(bare)];
  const shorter = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < shorter && a[head] === b[head]) head++;
  while (head + tail < shorter && a.at(-1 - tail) === b.at(-1 - tail)) tail++;
  const [endA, endB] = [a.length - tail, b.length - tail];
  const common = commonLengths(a.slice(head, endA), b.slice(head, endB));
  /** @type {Run[]} */
  const runs = [];
  const add = (/** @type {Run['kind']} */ kind, /** @type {string} */ line) => (runs.at(-1)?.kind === kind ? runs.at(-1).lines.push(line) : runs.push({ kind, lines: [line] }));
  for (let i = 0, j = 0; i < endA || j < endB;) {
    if (i < endA && j < endB && a[i] === b[j]) {
      add('same', after[j++]);
      i++;
    } else if (j === endB || (i < endA && common(i + 1 - head, j - head) >= common(i - head, j + 1 - head))) add('removed', before[i++]);
    else add('added', after[j++]);
  }
  for (const line of after.slice(endB)) add('same', line);
  return runs;
}

/** The length of the longest common subsequence, from any two positions on. @param {string[]} a @param {string[]} b @returns {(i: number, j: number) => number} */
function commonLengths(a, b) {
  const width = b.length + 1;
  if (a.length * width > PAIRS_MAX) return () => 0;
  const lengths = new Uint16Array((a.length + 1) * width);
  const at = (/** @type {number} */ i, /** @type {number} */ j) => lengths[i * width + j];
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) lengths[i * width + j] = a[i] === b[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1));
  }
  return at;
}
