// SPDX-License-Identifier: Apache-2.0
/** Records in the encoding `schema`. The pages get a decoded key or value as the bytes of its JSON, and any other as it is stored. */
import { get, topicPath } from './api.js';
import { fromBase64, numbers } from './bytes.js';
import { samples } from './samples.js';

/** @typedef {import('./newest.js').TopicRecord} TopicRecord */
/** @typedef {'key' | 'value'} Part */
/** @typedef {'schema' | 'base64'} Encoding */

const utf8 = new TextEncoder();
const STRUCTURE = /("[^"\\]*(?:\\.[^"\\]*)*"):?|[[\]{},]/g;
const NO_SCHEMA = 'It does not begin with the id of a schema';
const PREFIX_BYTES = 5;
/** Offsets that one request for stored bytes covers. */
const SPAN = 100;

/** Without schemas, the registry is left alone: a 64-bit key can look like an id, which the node would look for. @returns {Promise<Encoding>} */
export async function encodingToRead() {
  const cluster = await get('v1/cluster').catch(() => samples.cluster);
  return cluster?.hasSchemas ? 'schema' : 'base64';
}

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

/** @param {string} data of a server-sent event @param {Encoding} encoding */
export function fromEvent(data, encoding) {
  const { headers = [], ...record } = JSON.parse(encoding === 'schema' ? quoted(data, 1, ['"key":', '"value":']) : data);
  const content = (/** @type {Part} */ part) => fromBase64(record[encoding === 'schema' ? `${part}Base64` : part]) ?? record[part];
  return fromSocket({
    ...record, key: content('key'), value: content('value'),
    headers: headers.map((/** @type {any} */ header) => [header.key, fromBase64(header.valueBase64) ?? header.value ?? null]),
  });
}

/** @param {TopicRecord} record @param {Part} part */
export const isDecoded = (record, part) => record[`${part}Schema`] != null;

/** Null if it names no schema. A small 64-bit number only seems to name the id 0. @param {TopicRecord} record @param {Part} part @returns {string | null} */
export function whyNotDecoded(record, part) {
  const reason = isDecoded(record, part) ? null : record[`${part}Error`] ?? unknownSchema(record[part]);
  return reason && reason !== NO_SCHEMA && record[part].subarray(0, PREFIX_BYTES).some(Boolean) ? reason : null;
}

/** A cluster without schemas is not asked to decode. Eight bytes are more likely a number. @param {Uint8Array | null} bytes */
function unknownSchema(bytes) {
  if (!bytes || bytes[0] !== 0 || bytes.length <= PREFIX_BYTES || bytes.length === 8) return null;
  return `It seems to begin with the id ${numbers(bytes.subarray(1, PREFIX_BYTES)).integer} of a schema, but the registry of this cluster has no schemas`;
}

/**
 * Records of one topic with the bytes of its log. Decoded ones are read again, and left out if retention or compaction has removed them. It fails if none is left.
 * @param {TopicRecord[]} records
 * @returns {Promise<TopicRecord[]>}
 */
export async function stored(records) {
  const wanted = records.filter((record) => isDecoded(record, 'key') || isDecoded(record, 'value')).sort((a, b) => a.offset - b.offset);
  /** Null for a record that is gone. @type {Map<TopicRecord, TopicRecord | null>} */
  const found = new Map();
  for (const first of wanted) {
    if (found.has(first)) continue;
    const near = wanted.filter((record) => record.partition === first.partition && record.offset >= first.offset && record.offset < first.offset + SPAN);
    const { page, end } = await storedFrom(first, near.at(-1).offset - first.offset + 1);
    for (const record of near) {
      const read = page.find((each) => each.offset === record.offset && each.timestamp === record.timestamp);
      if (read) found.set(record, { ...record, key: fromBase64(read.key), value: fromBase64(read.value), keySchema: undefined, valueSchema: undefined });
      else if (record === first || record.offset < end) found.set(record, null);
    }
  }
  const left = records.flatMap((record) => (found.has(record) ? found.get(record) ?? [] : record));
  if (records.length && !left.length) throw new Error(`${records.length > 1 ? 'These records are' : 'This record is'} no longer in the log.`);
  return left;
}

/** The page has all that the log has before `end`. @param {TopicRecord} first @param {number} limit @returns {Promise<{ page: any[], end: number }>} */
function storedFrom({ topic, partition, offset }, limit) {
  return get(topicPath(topic, `/partitions/${partition}/records?offset=${offset}&limit=${limit}&key=base64&value=base64&isolation=read_uncommitted`))
    .then(
      ({ records }) => ({ page: records, end: records.at(-1)?.offset ?? offset }),
      (error) => (error.kind === 'offset-out-of-range' ? { page: [], end: error.start } : Promise.reject(error)));
}
