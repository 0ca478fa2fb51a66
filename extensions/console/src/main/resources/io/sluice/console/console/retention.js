// SPDX-License-Identifier: Apache-2.0
/** What a change of a topic's settings deletes. */
import { bytes, plural } from './format.js';
import { totalBytes } from './tier.js';

/** Of the settings that decide what is kept. @type {Record<string, string>} */
const DEFAULTS = { 'retention.ms': String(7 * 24 * 3_600_000), 'retention.bytes': '-1', 'cleanup.policy': 'delete' };

/**
 * One sentence for each way in which the change deletes records.
 * @param {Record<string, string | null>} before the settings of the topic
 * @param {string} key
 * @param {string | null} value null for the default
 * @param {{ records: number | null, partitions: { bytes?: number, tier?: import('./tier.js').Tier }[] }} topic
 * @param {(ms: number) => Promise<number | null>} olderThan counts records; null if they cannot be counted
 */
export async function deletions(before, key, value, topic, olderThan) {
  if (!(key in DEFAULTS) || topic.records === 0) return [];
  const after = { ...before, [key]: value ?? DEFAULTS[key] };
  const has = (/** @type {string} */ policy, settings = after) => settings['cleanup.policy'].includes(policy);
  const applies = (/** @type {string} */ limit) =>
    has('delete') && Number(after[limit]) >= 0 && (key === limit || !has('delete', before));
  const older = applies('retention.ms') ? await olderThan(Number(after['retention.ms'])) : 0;
  const size = Number(after['retention.bytes']);
  const larger = topic.partitions.filter((each) => (each.tier ? totalBytes(each.tier) : each.bytes ?? Infinity) > size);
  return [
    older === null && 'All records that are older than the retention will be deleted.',
    older > 0 && `${plural(older, 'record')} older than the retention will be deleted.`,
    applies('retention.bytes') && larger.length > 0
      && `${plural(larger.length, 'partition')} above ${bytes(size)} will lose the oldest records.`,
    has('compact') && !has('compact', before) && 'Compaction will delete all but the newest record of each key.',
  ].filter(Boolean);
}
