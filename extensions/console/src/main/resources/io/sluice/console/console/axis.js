// SPDX-License-Identifier: Apache-2.0
/** Axes with round numbers, for what the console plots. */
import { bytes, rate, seconds, short } from './format.js';

/**
 * What is plotted.
 * @typedef {object} Scale
 * @property {(value: number | null) => string} format a single value
 * @property {(least: number) => number} step the smallest round distance between two grid lines that is not below `least`
 * @property {(value: number, step: number) => string} label at a grid line
 * @property {boolean} fromZero whether the axis always begins at zero: right for rates, but what is stored changes little against its size
 */

/**
 * @typedef {object} Axis
 * @property {number} low
 * @property {number} high
 * @property {{ value: number, text: string }[]} lines
 */

const LINES = 2;
/** An axis that does not begin at zero spans at least this part of its values, so that noise does not look like a mountain. */
const LEAST_SPAN = 0.3;
const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
const TIMES = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200];
const DAY = 86_400;

/** Without zeros that say nothing: 1.0k is 1k. */
const trimmed = (/** @type {string} */ text) => text.replace(/\.0(?!\d)/, '');

/** 1, 2 or 5 times a power of ten. */
function decimal(/** @type {number} */ least) {
  const power = 10 ** Math.floor(Math.log10(least));
  return [1, 2, 5, 10].map((n) => n * power).find((n) => n >= least * 0.999) ?? least;
}

function size(/** @type {number} */ value) {
  const unit = value < 1 ? 0 : Math.min(UNITS.length - 1, Math.floor(Math.log2(value) / 10));
  return `${Number((value / 1_024 ** unit).toFixed(2))} ${UNITS[unit]}`;
}

function time(/** @type {number} */ value, /** @type {number} */ step) {
  const [unit, name] = [[DAY, 'days'], [3_600, 'h'], [60, 'min'], [1, 's']].find(([each]) => step >= Number(each)) ?? [1, 's'];
  return `${Number((value / Number(unit)).toFixed(1))} ${name}`;
}

/** @type {Scale} */
export const RATE = { format: rate, step: (least) => decimal(Math.max(least, 0.1)), label: (value) => trimmed(rate(value)), fromZero: true };
/** @type {Scale} */
export const RECORDS = { format: short, step: (least) => decimal(Math.max(least, 1)), label: (value) => trimmed(short(value)), fromZero: true };
/** @type {Scale} */
export const SIZE = { format: bytes, step: (least) => 2 ** Math.ceil(Math.log2(Math.max(least, 1))), label: size, fromZero: false };
/** @type {Scale} */
export const TIME = { format: seconds, step: (least) => TIMES.find((each) => each >= least) ?? DAY * decimal(least / DAY), label: time, fromZero: true };

/**
 * An axis for some values, of which null is unknown.
 * @param {(number | null)[]} values
 * @param {Scale} scale
 * @returns {Axis}
 */
export function axis(values, scale) {
  const known = values.filter((value) => value != null);
  const top = Math.max(0, ...known);
  if (top === 0) return { low: 0, high: 1, lines: [{ value: 0, text: scale.label(0, 1) }] };
  const bottom = scale.fromZero ? 0 : Math.min(...known);
  const missing = scale.fromZero ? 0 : Math.max(0, top * LEAST_SPAN - (top - bottom));
  const from = Math.max(0, bottom - missing / 2);
  const to = top + missing / 2;
  const step = scale.step((to - from) / LINES);
  const low = Math.floor(from / step) * step;
  const high = Math.ceil((to * 0.999) / step) * step;
  const lines = [];
  for (let i = 0; i <= Math.round((high - low) / step); i++) lines.push({ value: low + i * step, text: scale.label(low + i * step, step) });
  return { low, high, lines };
}
