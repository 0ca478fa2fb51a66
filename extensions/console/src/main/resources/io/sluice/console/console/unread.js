// SPDX-License-Identifier: Apache-2.0
/** What a list of records leaves out although it is in the topic. */
import { count, plural, time } from './format.js';

/** @typedef {{ partition: number, offsets?: { highWatermark: number, lastStable: number } }} Partition */

/** More partitions are counted, not named. */
const NAMED_MAX = 5;

/**
 * A sentence about the offsets that a reader of committed records does not get yet; null if there are none.
 * @param {Partition[]} partitions
 */
export function behindTransactions(partitions) {
  const held = partitions.filter(({ offsets }) => offsets && offsets.lastStable < offsets.highWatermark);
  if (!held.length) return null;
  const total = held.reduce((sum, { offsets }) => sum + offsets.highWatermark - offsets.lastStable, 0);
  const where = held.length > NAMED_MAX ? `${count(held.length)} partitions` : `${held.length > 1 ? 'partitions' : 'partition'} ${held.map(({ partition }) => partition).join(', ')}`;
  return `${plural(total, 'offset')} of ${where} ${total === 1 ? 'waits' : 'wait'} behind an open transaction.`;
}

/**
 * A sentence about the holes of a full page, which is sorted by time although partitions are read in turn; null if it has none.
 * @param {{ partition: number, timestamp: number }[]} records of the page
 * @param {number[]} unfinished the partitions that have more to read
 */
export function holes(records, unfinished) {
  /** @type {Map<number, number>} */
  const reached = new Map();
  for (const { partition, timestamp } of records) reached.set(partition, Math.max(timestamp, reached.get(partition) ?? timestamp));
  const completeTo = unfinished.reduce((earliest, partition) => Math.min(earliest, reached.get(partition) ?? -Infinity), Infinity);
  if (completeTo >= Math.max(...reached.values())) return null;
  const extent = completeTo === -Infinity ? 'may be incomplete' : `is complete only up to ${time(completeTo)}`;
  return `This page ${extent}: partitions are read in turn, so the next pages can have records from the same time. Choose a partition to read it without holes.`;
}
