// SPDX-License-Identifier: Apache-2.0
/** Writes the CREATE STREAM for a topic, from its schemas or its newest records. */
import { get } from './api.js';
import { isReadable, text } from './bytes.js';
import { encodingToRead } from './decoded.js';
import { Newest } from './newest.js';
import { ifFound, registryPath, typeOf } from './schema-api.js';
import { literal, quoted } from './sql-text.js';

/** @typedef {import('./newest.js').TopicRecord} TopicRecord */

const SAMPLE = 20;
const FORMATS = { AVRO: 'AVRO', PROTOBUF: 'PROTOBUF', JSON: 'JSON_SR' };
/** Deeper values, and objects with more fields, are read as text or maps. */
const DEPTH_MAX = 5;
const FIELDS_MAX = 200;
/** Every stream has columns of these names. */
const RESERVED = /^(ROWTIME|ROWPARTITION|ROWOFFSET|WINDOWSTART|WINDOWEND)$/;
const FRACTION = /"(?:[^"\\]|\\.)*"|(-?\d+[.eE][\d.eE+-]+)/g;

/** A name in upper case can also be typed without quotes, and still finds its field. */
const folded = (/** @type {string} */ name) => (/^[a-z_]\w*$/i.test(name) ? name.toUpperCase() : name);

/** @param {any} topic as `samples` describes it @param {string} name of the stream */
export async function createStream(topic, name) {
  const encoding = await encodingToRead();
  const ends = Object.fromEntries(topic.partitions.filter((each) => each.offsets).map((each) => [each.partition, each.offsets.highWatermark]));
  // an open transaction must not hold up a sample
  const newest = new Newest(topic.name, ends, encoding, undefined, 'read_uncommitted');
  await newest.find(SAMPLE, () => {});
  const records = newest.records(SAMPLE);
  const [key, value] = await Promise.all(['key', 'value'].map((part) => (encoding === 'schema' ? registered(topic.name, part, records) : null)));
  const plain = value ? { columns: [], properties: value, note: 'The columns come from the schema.' } : fromValues(records.flatMap((record) => record.value ?? []));
  const keys = records.flatMap((record) => record.key ?? []);
  const keyColumn = !key && keys.length ? [`${quoted('ROWKEY')} ${keys.every((bytes) => isReadable(text(bytes))) ? 'STRING' : 'BYTES'} KEY`] : [];
  const columns = [...keyColumn, ...plain.columns];
  const properties = [`kafka_topic = ${literal(topic.name)}`, ...(key ?? []), ...plain.properties];
  return `-- ${plain.note}\nCREATE STREAM IF NOT EXISTS ${quoted(name)} ${columns.length ? `(\n  ${columns.join(',\n  ')}\n) ` : ''}WITH (${properties.join(', ')});`;
}

/** The properties for a part that has a schema, or null. @param {string} topic @param {string} part @param {TopicRecord[]} records */
async function registered(topic, part, records) {
  const format = (/** @type {any} */ schema) => `${part}_format = '${FORMATS[typeOf(schema)]}'`;
  const id = records.map((record) => record[`${part}Schema`]).filter((found) => found != null).at(-1);
  if (id == null && records.some((record) => record[part])) return null;
  const latest = await ifFound(get(registryPath('subjects', `${topic}-${part}`, '/versions/latest')));
  if (latest) return [format(latest)];
  return id == null ? null : [format(await get(`schemas/ids/${id}`)), `${part}_schema_id = ${id}`];
}

/** @param {Uint8Array[]} values */
function fromValues(values) {
  const texts = values.map(text);
  const objects = texts.map(parsed).filter(isObject);
  const columns = objects.length * 2 > values.length ? fields(objects, 0) : [];
  if (columns.length) return { columns, properties: ["value_format = 'JSON'"], note: 'The columns are a guess from the newest records.' };
  const note = values.length ? 'The values are no JSON objects, so each is read as one column.' : 'The topic has no values yet. Change the columns and the format to fit them.';
  return { columns: [`${quoted('VALUE')} ${texts.every(isReadable) ? 'STRING' : 'BYTES'}`], properties: ["value_format = 'KAFKA'"], note };
}

/** Only the types matter. JSON.parse alone would make an integer of 12.0. @param {string | null} json */
function parsed(json) {
  try {
    return JSON.parse(json.replace(FRACTION, (token, fraction) => (fraction ? '0.5' : token)));
  } catch {
    return null;
  }
}

const isObject = (/** @type {unknown} */ value) => typeof value === 'object' && value !== null && !Array.isArray(value);

/** @param {object[]} objects @param {number} depth @returns {string[]} */
function fields(objects, depth) {
  const names = [...new Set(objects.flatMap(Object.keys))].filter(Boolean).slice(0, FIELDS_MAX);
  return names.map((name) => {
    const isTaken = names.some((other) => other !== name && folded(other) === folded(name)) || (depth === 0 && (RESERVED.test(folded(name)) || folded(name) === 'ROWKEY'));
    const values = objects.filter((object) => Object.hasOwn(object, name)).map((object) => object[name]);
    return `${quoted(isTaken ? name : folded(name))} ${commonType(values, depth + 1)}`;
  });
}

/** Any JSON can be read as a STRING. @param {any[]} all @param {number} depth @returns {string} */
function commonType(all, depth) {
  const values = all.filter((value) => value !== null);
  if (!values.length || depth > DEPTH_MAX) return 'STRING';
  if (values.every((value) => typeof value === 'boolean')) return 'BOOLEAN';
  if (values.every((value) => typeof value === 'number')) return values.every((value) => Number.isInteger(value) && Math.abs(value) <= 2 ** 63) ? 'BIGINT' : 'DOUBLE';
  if (values.every(Array.isArray)) return `ARRAY<${commonType(values.flat(), depth + 1)}>`;
  if (!values.every(isObject)) return 'STRING';
  const members = fields(values, depth);
  return members.length > 0 && members.length < FIELDS_MAX ? `STRUCT<${members.join(', ')}>` : `MAP<STRING, ${commonType(values.flatMap(Object.values), depth + 1)}>`;
}
