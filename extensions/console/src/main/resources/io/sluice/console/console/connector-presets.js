// SPDX-License-Identifier: Apache-2.0
/** What the console knows of particular plugins. It follows `sluice connect create` and `sluice connect delete`. */

/** @typedef {import('./connect-api.js').Config} Config */

/** Connect also accepts a class without its package, and without the word Connector. */
const POSTGRES = /^(io\.debezium\.connector\.postgresql\.)?Postgres(Connector)?$/;
const MYSQL = 'io.debezium.connector.mysql.MySqlConnector';
const MONGODB = 'io.sluice.connectors.mongodb.MongoSourceConnector';
const FILES = 'io.sluice.connectors.files.FilesSinkConnector';
const BYTES = 'org.apache.kafka.connect.converters.ByteArrayConverter';
const OWN_SINK = /^io\.sluice\.connectors\..*SinkConnector$/;
const SLOT_LENGTH_MAX = 63;

/** CRC-32, as in `sluice connect create`. @param {string} name */
function hash(name) {
  let crc = -1;
  for (const byte of new TextEncoder().encode(name)) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

/** A slot has only small letters, digits and underscores. The hash keeps `a-b` and `a.b` apart. @param {string} name */
function slotOf(name) {
  const slot = `sluice_${name.toLowerCase().replace(/\W/g, '_')}`;
  const suffix = slot === `sluice_${name}` && slot.length <= SLOT_LENGTH_MAX ? '' : `_${hash(name).toString(16).padStart(8, '0')}`;
  return slot.slice(0, SLOT_LENGTH_MAX - suffix.length) + suffix;
}

/** Asks the worker to check the database of a new source, and its tables unless patterns select them. @param {Config} config @returns {Config} */
export function databaseCheck(config) {
  const tables = (config['table.include.list'] ?? '').replaceAll('\\.', '.').replaceAll(' ', '');
  const isFiltered = Object.keys(config).some((key) => /^(table\.ex|(schema|database)\.(in|ex))clude\.list$/.test(key));
  return { 'sluice.check': 'true', ...(/^[\w.,]*$/.test(tables) && !isFiltered && { 'sluice.check.tables': tables }) };
}

/**
 * Removes the results of the database's check from a validation, because they belong to no field.
 * @param {import('./connector-fields.js').Validation} validation
 * @returns {{ problems: string[], warnings: string[], settings: Config }} the settings store the checked tables
 */
export function takeCheck(validation) {
  const names = ['sluice.check', 'sluice.check.tables'];
  const [check, tables] = names.map((name) => validation.configs.find(({ value }) => value?.name === name)?.value);
  validation.configs = validation.configs.filter(({ value }) => !names.includes(value?.name));
  const list = tables?.recommended_values[0];
  const settings = list ? { 'table.include.list': list, 'sluice.all.tables': 'true' } : {};
  return { problems: check?.errors ?? [], warnings: check?.recommended_values ?? [], settings };
}

/** The values with which the form for a new connector begins. @param {string} plugin its class @param {string} name of the connector @returns {Config} */
export function presets(plugin, name) {
  // with the last two, the worker creates topics also if the broker does not
  const source = {
    'exactly.once.support': 'required',
    'producer.override.max.request.size': String(16 << 20),
    'topic.creation.default.max.message.bytes': String(16 << 20),
    'topic.creation.default.partitions': '-1',
    'topic.creation.default.replication.factor': '-1',
    'topic.creation.default.retention.ms': '-1',
  };
  // Debezium's default appears as base64 in JSON
  const debezium = {
    ...source, 'topic.prefix': name, 'decimal.handling.mode': 'string', 'poll.interval.ms': '100',
    'skipped.operations': 'none',
  };
  if (plugin === MONGODB) return source;
  if (plugin === MYSQL) {
    return {
      ...debezium,
      'database.server.id': String(1e9 + (hash(name) % 1e9)),
      'schema.history.internal.kafka.topic': `${name}.schema-history`,
      'include.schema.changes': 'false',
      'enable.time.adjuster': 'false',
    };
  }
  if (OWN_SINK.test(plugin)) {
    return {
      'errors.tolerance': 'all',
      'errors.deadletterqueue.topic.name': `${name.replace(/[^\w.-]/g, '_')}.dead-letters`,
      'errors.deadletterqueue.topic.replication.factor': '-1',
      'errors.deadletterqueue.context.headers.enable': 'true',
      'producer.override.max.request.size': String(32 << 20),
      ...(plugin === FILES && { 'key.converter': BYTES, 'value.converter': BYTES, 'header.converter': BYTES }),
    };
  }
  if (!POSTGRES.test(plugin)) return {};
  // by default all connectors would use the same slot
  const slot = slotOf(name);
  return {
    ...debezium, 'plugin.name': 'pgoutput', 'slot.name': slot, 'publication.name': slot, 'publication.autocreate.mode': 'filtered',
    // changes would otherwise have the names of a table's partitions, which a list of tables lacks
    'publish.via.partition.root': 'true',
    'include.unknown.datatypes': 'true',
    'event.converting.failure.handling.mode': 'fail',
  };
}

/** @param {string} plugin its class */
export const leavesSlot = (plugin) => POSTGRES.test(plugin);

/** The SQL that removes what a connector leaves in PostgreSQL. Only a publication with our prefix is surely its own. @param {Config} config */
export function dropStatements(config) {
  const slot = `SELECT pg_drop_replication_slot('${(config['slot.name'] ?? 'debezium').trim().replaceAll("'", "''")}');`;
  return /^sluice_[a-z0-9_]+$/.test(config['publication.name'] ?? '') ? `${slot}\nDROP PUBLICATION IF EXISTS ${config['publication.name']};` : slot;
}
