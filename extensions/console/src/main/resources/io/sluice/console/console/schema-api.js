// SPDX-License-Identifier: Apache-2.0
/** The paths of the schema registry, the addresses of its pages, and which subjects belong to a topic. */
import { segment } from './api.js';
import { samples } from './samples.js';

/** @typedef {{ name: string, subject: string, version: number }} Reference */
/** @typedef {{ subject: string, version: number, id: number, guid?: string, schemaType?: string, schema: string, references?: Reference[], metadata?: object }} Version */

/** @type {Record<string, string>} */
export const TYPES = { AVRO: 'Avro', PROTOBUF: 'Protobuf', JSON: 'JSON Schema' };

/** @param {Version} [version] */
export const typeOf = (version) => version?.schemaType ?? 'AVRO';

/** @param {string} resource such as `subjects` or `config` @param {string} subject */
export const registryPath = (resource, subject, rest = '') => `${resource}/${segment(subject, 'schemas')}${rest}`;

/** @param {string} subject @param {(string | number)[]} rest the version and the tab */
export const subjectPage = (subject, ...rest) => ['#/schemas', encodeURIComponent(subject), ...rest].join('/');

/** @param {number} id @param {string} subject preferred if several have the schema */
export const schemaPage = (id, subject = '') => `#/schema-ids/${id}/${encodeURIComponent(subject)}`;

/** Null for what does not exist. @param {Promise<any>} request */
export const ifFound = (request) => request.catch((error) => (error.status === 404 ? null : Promise.reject(error)));

/** @param {string} subject @param {number} number @returns {import('./samples.js').Answer} */
export const versionOf = (subject, number) => samples.read(registryPath('subjects', subject, `/versions/${number}?deleted=true`));

/** Serializers append `-key`, `-value` or the full name of a record to the topic. @param {string} subject */
export const topicOf = (subject) => /^([\w.-]{1,249})-(?:key|value|\w+\.[\w.]+)$/.exec(subject)?.[1];

/** @param {string} topic @returns {string[]} */
export function subjectsOf(topic) {
  if (!samples.cluster?.hasSchemas) return [];
  const { value } = samples.read(`subjects?subjectPrefix=${encodeURIComponent(topic)}-`);
  return (value ?? []).filter((/** @type {string} */ subject) => topicOf(subject) === topic);
}
