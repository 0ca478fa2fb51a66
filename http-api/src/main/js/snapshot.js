// SPDX-License-Identifier: Apache-2.0
/** @import { SluiceRecord } from '../resources/io/sluice/http/web/sluice.js' */

/**
 * A `Map` compares objects by reference, so bytes become base64, and objects and arrays become JSON text.
 *
 * @param {unknown} key
 */
export function mapKey(key) {
  if (key instanceof Uint8Array) return btoa(Array.from(key, (byte) => String.fromCharCode(byte)).join(''));
  return typeof key === 'object' ? JSON.stringify(key) : key;
}

/**
 * The identity of a key, as the node sees it.
 *
 * @param {SluiceRecord<unknown, unknown>} record
 */
export function identity({ topic, partition, keySchema, key }) {
  return [topic, partition, keySchema, typeof key, mapKey(key)].join();
}

/** Turns the snapshots of successive connections into one stream of changes. */
export class SnapshotMerge {
  #known = new Map(); #snapshot = 0; #ids = {};

  /**
   * Returns removals for the keys of replaced topics. They come first, because a key may return in another partition.
   *
   * @param {Record<string, string>} ids
   */
  subscribed(ids = {}) {
    const before = this.#ids;
    this.#ids = ids;
    this.#snapshot++;
    return this.#remove(({ topic }) => before[topic] !== ids[topic]);
  }

  /**
   * Notes a record, and returns whether it is new to the reader.
   *
   * @param {SluiceRecord<unknown, unknown>} record
   */
  add(record) {
    const { topic, partition, key, keySchema, offset, timestamp } = record;
    const id = identity(record);
    if (record.removed) return this.#known.delete(id);
    const known = this.#known.get(id);
    this.#known.set(id, { topic, partition, key, keySchema, offset, timestamp, snapshot: this.#snapshot });
    return known?.offset !== offset || !Object.is(known.timestamp, timestamp);
  }

  /** Returns removals for the keys that did not come again. */
  caughtUp() {
    return this.#remove(({ snapshot }) => snapshot < this.#snapshot);
  }

  #remove(isGone) {
    const removals = [];
    for (const [id, known] of this.#known) {
      if (!isGone(known)) continue;
      this.#known.delete(id);
      const { topic, partition, key, keySchema } = known;
      removals.push({ topic, partition, offset: -1, key, keySchema, value: null, headers: [], removed: true });
    }
    return removals;
  }
}
