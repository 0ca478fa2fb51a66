// SPDX-License-Identifier: Apache-2.0
/** @typedef {import('./newest.js').TopicRecord} TopicRecord */

/** @param {TopicRecord} record */
const size = ({ key, value }) => (key?.length ?? 0) + (value?.length ?? 0);

/**
 * Collects the page of the earliest records, although partitions are read in turn. The page has the beginning of each
 * partition without holes, so the next one can go on from there.
 */
export class Earliest {
  /** A record is as late as the latest one before it in its partition. @type {{ record: TopicRecord, at: number }[]} */
  #kept = [];
  /** @type {Map<number, number>} */
  #reached = new Map();
  #bytes = 0;
  #max;
  #bytesMax;
  /** The first offset that the page has no room for, by partition. @type {Record<number, number>} */
  cuts = {};
  read = 0;

  /** @param {number} max records of a page @param {number} bytesMax */
  constructor(max, bytesMax) {
    this.#max = max;
    this.#bytesMax = bytesMax;
  }

  /** @param {TopicRecord} record */
  add(record) {
    this.read++;
    if (record.partition in this.cuts) return;
    const at = Math.max(record.timestamp, this.#reached.get(record.partition) ?? -Infinity);
    this.#reached.set(record.partition, at);
    this.#kept.push({ record, at });
    this.#bytes += size(record);
    if (this.#kept.length >= 2 * this.#max || this.#bytes >= 2 * this.#bytesMax) this.#trim();
  }

  /** Of these partitions, those whose further records may still belong on the page. @param {number[]} unfinished */
  undecided(unfinished) {
    this.#trim();
    return unfinished.filter((partition) => !(partition in this.cuts));
  }

  get records() {
    this.#trim();
    return this.#kept.map(({ record }) => record);
  }

  #trim() {
    this.#kept.sort((a, b) =>
      a.at - b.at || a.record.partition - b.record.partition || a.record.offset - b.record.offset);
    while (this.#kept.length > this.#max || (this.#kept.length > 1 && this.#bytes > this.#bytesMax)) {
      const { record } = this.#kept.pop();
      this.#bytes -= size(record);
      this.cuts[record.partition] = record.offset;
    }
  }
}
