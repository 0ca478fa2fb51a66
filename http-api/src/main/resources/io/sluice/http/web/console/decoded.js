// SPDX-License-Identifier: Apache-2.0
/** Records in the encoding `schema`. The pages get a decoded key or value as the bytes of its JSON, and any other as it is stored. */
import { get, topicPath } from './api.js';
import { fromBase64 } from './bytes.js';

/** @typedef {import('./newest.js').TopicRecord} TopicRecord */
/** @typedef {'key' | 'value'} Part */

const utf8 = new TextEncoder();
const STRUCTURE = /("[^"\\]*(?:\\.[^"\\]*)*"):?|[[\]{},]/g;
const NO_SCHEMA = 'It does not begin with the id of a schema';
const PREFIX_BYTES = 5;
/** Offsets that one request for stored bytes covers. */
const SPAN = 100;

/**
 * Replaces the values of some members by strings with their JSON, because JSON.parse would round their numbers and reorder their names.
 * @param {string} source without white space
 * @param {number} level how many objects and lists enclose the members
 * @param {string[]} names with quotes and colon
 */
function quoted(source, level, names) {
  let [result, copied, start, depth] = ['', 0, 0, 0];
  for (const { 0: token, 1: string, index } of source.matchAll(STRUCTURE)) {
    if (depth === level && names.includes(token)) start = index + token.length;
    if (string) continue;
    if (depth === level && start && ',}'.includes(token)) {
      result += source.slice(copied, start) + JSON.stringify(source.slice(start, index));
      [copied, start] = [index, 0];
    }
    if (token !== ',') depth += '[{'.includes(token) ? 1 : -1;
  }
  return result + source.slice(copied);
}

/** A socket for sluice.js, with which decoded keys and values stay text. */
export class ExactSocket extends WebSocket {
  /** @param {string | URL} url @param {string | string[]} [protocols] */
  constructor(url, protocols) {
    super(url, protocols);
    this.addEventListener('message', (event) => {
      if (/"[kv]s":/.test(event.data)) Object.defineProperty(event, 'data', { value: quoted(event.data, 3, ['"k":', '"v":']) });
    });
  }
}

/** @param {any} record from sluice.js, over an ExactSocket @returns {TopicRecord} */
export function fromSocket(record) {
  const bytes = (/** @type {Part} */ part) => (isDecoded(record, part) ? utf8.encode(record[part]) : record[part] instanceof Uint8Array ? record[part] : null);
  const headers = record.headers.map((/** @type {any[]} */ [name, content]) => [name, typeof content === 'string' ? utf8.encode(content) : content]);
  return { ...record, key: bytes('key'), value: bytes('value'), headers };
}

/** @param {string} data of a server-sent event */
export function fromEvent(data) {
  const { keyBase64, valueBase64, headers = [], ...record } = JSON.parse(quoted(data, 1, ['"key":', '"value":']));
  return fromSocket({
    ...record, key: fromBase64(keyBase64) ?? record.key, value: fromBase64(valueBase64) ?? record.value,
    headers: headers.map((/** @type {any} */ header) => [header.key, fromBase64(header.valueBase64) ?? header.value ?? null]),
  });
}

/** @param {TopicRecord} record @param {Part} part */
export const isDecoded = (record, part) => record[`${part}Schema`] != null;

/** Null if it names no schema. A small 64-bit number only seems to name the id 0. @param {TopicRecord} record @param {Part} part @returns {string | null} */
export function whyNotDecoded(record, part) {
  const reason = record[`${part}Error`];
  return reason && reason !== NO_SCHEMA && record[part].subarray(0, PREFIX_BYTES).some(Boolean) ? reason : null;
}

/** Records of one topic with the bytes of its log. Decoded ones are read again. @param {TopicRecord[]} records @returns {Promise<TopicRecord[]>} */
export async function stored(records) {
  const wanted = records.filter((record) => isDecoded(record, 'key') || isDecoded(record, 'value')).sort((a, b) => a.offset - b.offset);
  /** @type {Map<TopicRecord, TopicRecord>} */
  const found = new Map();
  for (const first of wanted) {
    if (found.has(first)) continue;
    const { topic, partition, offset } = first;
    const near = wanted.filter((record) => record.partition === partition && record.offset >= offset && record.offset < offset + SPAN);
    const page = await get(topicPath(topic, `/partitions/${partition}/records?offset=${offset}&limit=${near.at(-1).offset - offset + 1}&key=base64&value=base64&isolation=read_uncommitted`));
    for (const record of near) {
      const read = page.records.find((/** @type {any} */ each) => each.offset === record.offset && each.timestamp === record.timestamp);
      if (read) found.set(record, { ...record, key: fromBase64(read.key), value: fromBase64(read.value), keySchema: undefined, valueSchema: undefined });
    }
    if (!found.has(first)) throw new Error(`Offset ${offset} of partition ${partition} is no longer in the log. Read the records again.`);
  }
  return records.map((record) => found.get(record) ?? record);
}
