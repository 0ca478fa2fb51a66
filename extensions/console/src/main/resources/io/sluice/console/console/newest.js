// SPDX-License-Identifier: Apache-2.0
import { topicPath } from './api.js';
import { fromEvent } from './decoded.js';
import { count } from './format.js';
import { between, JUMP } from './lag.js';

/**
 * A record as the pages know it: keys, values and the values of headers are bytes. With the id of a schema, they are those of the decoded JSON.
 * @typedef {{topic: string, partition: number, offset: number, timestamp: number, key: Uint8Array | null, value: Uint8Array | null, headers: [string, Uint8Array | string | null][],
 *   keySchema?: number, valueSchema?: number, keyError?: string, valueError?: string}} TopicRecord
 */
/** Offsets `from` up to `to` of a partition. @typedef {{partition: string, from: number, to: number}} Range */

/** The first step tells how large the records are, the next ones grow. */
const FIRST = 2;
const GROWTH = 10;
/** Of keys and values, over all steps. */
const BYTES_MAX = 16 << 20;
/** Offsets of the whole topic that one search reads before it waits to be asked again: the broker has other work. */
const SEARCHED_MAX = 1_000_000;
/** The address of a request has room for the positions of so many partitions (`sluice.http.uri.max.bytes`). */
const PARTITIONS_MAX = 100;
/** More are never shown. */
const KEPT_MAX = 500;

/** The order in which records were written, as well as their timestamps tell. @type {(a: TopicRecord, b: TopicRecord) => number} */
export const byTime = (a, b) => a.timestamp - b.timestamp || a.partition - b.partition || a.offset - b.offset;

/** The newest records of a topic that match a filter. They are looked for backwards, in steps that grow, until there are enough. */
export class Newest {
  /** @type {TopicRecord[]} */
  #found = [];
  /** The first offset of partitions whose older records are deleted. @type {Record<string, number>} */
  #starts = {};
  /** Offsets before the end of each partition that were searched. */
  #depth = 0;
  #bytes = 0;
  #over = false;
  /** How far a step over many partitions is; empty otherwise. */
  progress = '';
  #stop = () => {};

  /**
   * @param {string} topic
   * @param {Record<string, number>} ends where to begin in each partition, usually where a live subscription does
   * @param {import('./decoded.js').Encoding} encoding
   * @param {string} [filter]
   * @param {string} [isolation]
   */
  constructor(topic, ends, encoding, filter, isolation = 'read_committed') {
    this.topic = topic;
    this.ends = ends;
    this.encoding = encoding;
    this.filter = filter;
    this.isolation = isolation;
  }

  get depth() {
    return this.#depth;
  }

  /** Whether there is nothing older. */
  get isComplete() {
    return this.#ranges(Infinity).length === 0;
  }

  /** Whether it is worth asking for more. */
  get hasOlder() {
    return !this.isComplete && this.#fitting(2 * this.#depth) > this.#depth;
  }

  /** The newest of what was found, the oldest first. @param {number} wanted */
  records(wanted) {
    return wanted > 0 ? this.#found.sort(byTime).slice(-wanted) : [];
  }

  /**
   * Searches on until there are so many, or all was searched, or it has read enough for one time.
   * @param {number} wanted
   * @param {() => void} onStep something may have been found
   */
  async find(wanted, onStep) {
    const limit = Math.max(SEARCHED_MAX, GROWTH * this.#offsetsWithin(this.#depth));
    // the newest may all be in one partition, so each is searched at least so deep
    while (!this.#over && !this.isComplete && (this.#depth < wanted || this.#found.length < wanted)) {
      const depth = this.#fitting(this.#depth === 0 ? FIRST : this.#depth < wanted ? wanted : this.#depth * GROWTH);
      if (depth <= this.#depth || this.#offsetsWithin(depth) > limit) return;
      const ranges = this.#ranges(depth);
      for (let i = 0; i < ranges.length && !this.#over; i += PARTITIONS_MAX) {
        this.progress = i ? `${count(i)} of ${count(ranges.length)} partitions` : '';
        for (let some = ranges.slice(i, i + PARTITIONS_MAX); some.length && !this.#over; some = beforeJump(some)) await this.#read(some);
      }
      this.#depth = depth;
      if (!this.#over) onStep();
    }
  }

  close() {
    this.#over = true;
    this.#stop();
  }

  /** So deep, or as deep as the page has room for records like those before. @param {number} depth */
  #fitting(depth) {
    return this.#bytes === 0 ? depth : Math.min(depth, Math.floor((this.#depth * BYTES_MAX) / this.#bytes));
  }

  /** @param {number} depth */
  #offsetsWithin(depth) {
    return Object.entries(this.ends).reduce((sum, [partition, end]) => sum + Math.min(between(this.#starts[partition] ?? 0, end), depth), 0);
  }

  /** What is between this depth and the one before. @param {number} depth @returns {Range[]} */
  #ranges(depth) {
    return Object.entries(this.ends).map(([partition, end]) => {
      const start = end - between(this.#starts[partition] ?? 0, end);
      return { partition, from: Math.max(start, end - depth), to: Math.max(start, end - this.#depth) };
    }).filter(({ from, to }) => from < to);
  }

  /** The id of each event says how far all partitions are, also where nothing matched. @param {Range[]} ranges @returns {Promise<void>} */
  #read(ranges) {
    const query = new URLSearchParams({
      partitions: ranges.map(({ partition }) => partition).join(),
      positions: `${this.topic}:${ranges.map(({ partition, from }) => `${partition}=${from}`).join()}`,
      key: this.encoding, value: this.encoding, isolation: this.isolation,
    });
    if (this.filter) query.set('filter', this.filter);
    const source = new EventSource(`${topicPath(this.topic, '/stream')}?${query}`);
    const ends = Object.fromEntries(ranges.map(({ partition, to }) => [partition, to]));
    return new Promise((resolve, reject) => {
      this.#stop = () => {
        source.close();
        resolve();
      };
      /** @param {MessageEvent} event */
      const passed = ({ lastEventId }) => {
        const positions = positionsOf(lastEventId);
        if (ranges.every(({ partition, to }) => positions[partition] >= to)) this.#stop();
      };
      source.onmessage = (event) => {
        const record = fromEvent(event.data, this.encoding);
        if (record.offset < ends[record.partition]) this.#keep(record);
        passed(event);
      };
      source.addEventListener('progress', passed);
      source.addEventListener('gap', (event) => {
        const { partition, to } = JSON.parse(event.data);
        this.#starts[partition] = to;
        passed(event);
      });
      source.onerror = () => {
        if (source.readyState === EventSource.CLOSED) reject(new Error('Older records could not be read.'));
      };
    });
  }

  /** @param {TopicRecord} record */
  #keep(record) {
    this.#bytes += (record.key?.length ?? 0) + (record.value?.length ?? 0);
    this.#found.push(record);
    if (this.#found.length >= 2 * KEPT_MAX) this.#found = this.records(KEPT_MAX);
  }
}

/** The records of a range may have been written before a restore, and are then one jump lower. @param {Range[]} ranges @returns {Range[]} */
function beforeJump(ranges) {
  return ranges.filter(({ from }) => from >= JUMP).map(({ partition, from, to }) => ({ partition, from: from - JUMP, to: to - JUMP }));
}

/** Of `orders:0=13,1=7;9Fy0n1dIQYmUzQ2Yt3uWVg:2=0` the offsets. @param {string} id @returns {Record<string, number>} */
function positionsOf(id) {
  const [offsets] = id.slice(id.indexOf(':') + 1).split(';');
  return Object.fromEntries(offsets.split(',').map((pair) => pair.split('=')).map(([partition, offset]) => [partition, Number(offset)]));
}
