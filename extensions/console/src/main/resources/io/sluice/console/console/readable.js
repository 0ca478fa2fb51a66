// SPDX-License-Identifier: Apache-2.0
/** Values of settings for people: 604800000 is 7 days. */

const SIZES = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
/** @type {[number, string, string][]} */
const TIMES = [[86_400_000, 'day', 'days'], [3_600_000, 'hour', 'hours'], [60_000, 'minute', 'minutes'], [1_000, 'second', 'seconds'], [1, 'ms', 'ms']];
/** The largest number of a setting stands for none. */
const ENDLESS = '9223372036854775807';

/** 7 days, 1 hour 30 minutes: its two largest units, which is all for any value that somebody chose. */
export function duration(/** @type {number} */ ms) {
  const parts = [];
  let left = ms;
  for (const [unit, one, many] of TIMES) {
    const n = Math.floor(left / unit);
    left -= n * unit;
    if (n > 0) parts.push(`${n.toLocaleString('en')} ${n === 1 ? one : many}`);
  }
  return parts.slice(0, 2).join(' ') || '0 ms';
}

function size(/** @type {number} */ bytes) {
  const unit = bytes < 1 ? 0 : Math.min(SIZES.length - 1, Math.floor(Math.log2(bytes) / 10));
  const value = Number((bytes / 1_024 ** unit).toFixed(2));
  return `${value * 1_024 ** unit === bytes ? '' : 'about '}${value} ${SIZES[unit]}`;
}

/**
 * What a value means; null where it says so itself.
 * @param {string} name of the setting
 * @param {string | null} value as it is written
 */
export function readable(name, value) {
  if (value === null || !/^-?\d+(\.\d+)?$/.test(value)) return null;
  const time = name.endsWith('.ms');
  const bytes = name.endsWith('.bytes');
  if (value === ENDLESS) return name.startsWith('flush.') ? 'never' : 'no limit';
  if (value === '-1' && (time || bytes)) return 'no limit';
  if (value === '-2' && name.includes('local.retention.')) return `as retention.${time ? 'ms' : 'bytes'}`;
  if (name.endsWith('.ratio')) return `${Number((Number(value) * 100).toFixed(2))} %`;
  const number = Number(value);
  if (number < 1_000 || !(time || bytes)) return null;
  return time ? duration(number) : size(number);
}

/** Each name of a unit, in lower case, with its factor. @type {Record<string, [RegExp, number][]>} */
const UNITS = {
  ms: [[/^(ms|milliseconds?)$/, 1], [/^(s|sec|seconds?)$/, 1_000], [/^(min|minutes?)$/, 60_000], [/^(h|hours?)$/, 3_600_000], [/^(d|days?)$/, 86_400_000], [/^weeks?$/, 7 * 86_400_000], [/^years?$/, 365 * 86_400_000]],
  bytes: [[/^(b|bytes?)$/, 1], ...[...'kmgtp'].flatMap((prefix, i) => /** @type {[RegExp, number][]} */ ([[RegExp(`^${prefix}ib$`), 1_024 ** (i + 1)], [RegExp(`^${prefix}b$`), 1_000 ** (i + 1)]]))],
};
const AMOUNT = /(\d+(?:\.\d+)?) *([a-z]+) */g;

/** What a setting takes besides a number; undefined if nothing. @param {string} name */
export const unitHint = (name) => ({ ms: 'Such as "3 days" or "1 h 30 min", or milliseconds', bytes: 'Such as "20 GiB" or "500 MB", or bytes' })[name.split('.').at(-1)];

/**
 * The opposite of `readable`: "3 days" is 259200000. Any other text stays as it is, for the node to judge.
 * @param {string} name of the setting
 * @param {string} typed
 */
export function written(name, typed) {
  const units = unitHint(name) && UNITS[name.split('.').at(-1)];
  const text = typed.trim().toLowerCase();
  if (!units || !text) return typed;
  if (['no limit', 'forever'].includes(text) && name.includes('retention.')) return '-1';
  if (text.replace(AMOUNT, '')) return typed;
  const sum = [...text.matchAll(AMOUNT)].reduce((total, [, amount, unit]) => total + Number(amount) * (units.find(([names]) => names.test(unit))?.[1] ?? NaN), 0);
  return Number.isSafeInteger(Math.round(sum)) ? String(Math.round(sum)) : typed;
}
