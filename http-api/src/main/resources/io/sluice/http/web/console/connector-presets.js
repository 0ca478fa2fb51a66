// SPDX-License-Identifier: Apache-2.0
/** What the console knows of particular plugins. It follows `sluice connect create` and `sluice connect delete`. */

/** @typedef {import('./connect-api.js').Config} Config */

/** Connect also accepts a class without its package, and without the word Connector. */
const POSTGRES = /^(io\.debezium\.connector\.postgresql\.)?Postgres(Connector)?$/;
const MYSQL = 'io.debezium.connector.mysql.MySqlConnector';
const MONGODB = 'io.sluice.connectors.mongodb.MongoSourceConnector';
const SLOT_LENGTH_MAX = 63;

/** The values with which the form for a new connector begins. @param {string} plugin its class @param {string} name of the connector @returns {Config} */
export function presets(plugin, name) {
  const exactlyOnce = { 'exactly.once.support': 'required' };
  // Debezium's default appears as base64 in JSON
  const debezium = { ...exactlyOnce, 'topic.prefix': name, 'decimal.handling.mode': 'string' };
  if (plugin === MONGODB) return exactlyOnce;
  if (plugin === MYSQL) return { ...debezium, 'schema.history.internal.kafka.topic': `${name}.schema-history` };
  if (!POSTGRES.test(plugin)) return {};
  // by default all connectors would use the same slot
  const slot = `sluice_${name.toLowerCase().replace(/\W/g, '_')}`.slice(0, SLOT_LENGTH_MAX);
  return { ...debezium, 'plugin.name': 'pgoutput', 'slot.name': slot, 'publication.name': slot, 'publication.autocreate.mode': 'filtered' };
}

/** @param {string} plugin its class */
export const leavesSlot = (plugin) => POSTGRES.test(plugin);

/** The SQL that removes what a connector leaves in PostgreSQL. Only a publication with our prefix is surely its own. @param {Config} config */
export function dropStatements(config) {
  const slot = `SELECT pg_drop_replication_slot('${(config['slot.name'] ?? 'debezium').trim().replaceAll("'", "''")}');`;
  return /^sluice_[a-z0-9_]+$/.test(config['publication.name'] ?? '') ? `${slot}\nDROP PUBLICATION IF EXISTS ${config['publication.name']};` : slot;
}
