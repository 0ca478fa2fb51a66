// SPDX-License-Identifier: Apache-2.0
/** @import { Encoding } from '../resources/io/sluice/http/web/sluice.js' */

/**
 * A number that would lose digits becomes a string, as in the rows of a query.
 *
 * @param {string} frame
 * @param {string[]} encodings
 */
export function parse(frame, encodings) {
  const typed = encodings.includes('schema');
  if (!(typed || encodings.includes('json')) || !/[\d.]{16}/.test(frame)) return JSON.parse(frame);
  const digits = (/** @type {string} */ text) => text.replace(/e.*|\D/gi, '').match(/[1-9](.*[1-9])?/)?.[0];
  const stringOrLongNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|(-?[\d.]{16,})(e[-+]?\d+)?/gi;
  return JSON.parse(frame.replace(stringOrLongNumber, (text, number, exponent) => {
    if (!number) return text;
    const value = Number(text);
    if (!exponent && !text.includes('.')) return Number.isSafeInteger(value) ? text : `"${text}"`;
    // Some programs write a double with more digits than it needs.
    const precisions = typed && !exponent ? [undefined] : [undefined, 16, 17, 18];
    return precisions.some((count) => digits(value.toPrecision(count)) === digits(text)) ? text : `"${text}"`;
  }));
}

/**
 * @param {string} topic
 * @param {number} partition
 * @param {Record<string, any>} record
 * @param {{ key?: Encoding, value?: Encoding }} encodings
 */
export function toRecord(topic, partition, { o, t, k, kx, ks, ke, v, vx, vs, ve, h, removed }, { key, value }) {
  return {
    topic, partition, offset: o, timestamp: Number(t),
    key: kx !== undefined || key === 'base64' ? decode(kx ?? k) : k ?? null,
    value: vx !== undefined || value === 'base64' ? decode(vx ?? v) : v ?? null,
    headers: (h ?? []).map(([name, text, x]) =>
      [name, x !== undefined || value === 'base64' ? decode(x ?? text) : text]),
    ...(removed && { removed }),
    ...(key === 'schema' && { keySchema: ks, keyError: ke }),
    ...(value === 'schema' && { valueSchema: vs, valueError: ve }),
  };
}

/** @param {string | null | undefined} base64 */
function decode(base64) {
  return base64 == null ? null : Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));
}
