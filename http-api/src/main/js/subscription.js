// SPDX-License-Identifier: Apache-2.0
import { toRecord } from './decoding.js';
import { SluiceError } from './error.js';
import { Link } from './link.js';
import { merge, only } from './positions.js';
import { SnapshotMerge } from './snapshot.js';
import { withTopics } from './topics.js';
/** @import { Nodes, Positions, SubscribeOptions } from '../resources/io/sluice/http/web/sluice.js' */

/**
 * Records of one or more topics, as an async iterable:
 * `for await (const record of subscribe(url, { topic: 'orders' }))`. Lost connections are taken up again, at exactly
 * the next record. `url` may be a list of nodes: where one is gone, the next is tried.
 *
 * @param {Nodes} url
 * @param {SubscribeOptions} options
 */
export function subscribe(url, options) {
  return new Subscription(url, options);
}

export class Subscription {
  /** @type {Omit<SubscribeOptions, 'from'> & { from?: any }} */ #options;
  #link; #snapshots; #onDropped;
  #queue = []; #waiting = [];
  #left; #records; #bytes; #usedRecords = 0; #usedBytes = 0; #queued = 0; #queuedBytes = 0;
  #received; #receivedIds; #ids; #running = false; #over = false; #error;
  /** @type {Positions} */ #delivered = {};
  /** @type {Positions} */ #uncommitted = {};
  /** @type {Positions} */ #toCommit = {};
  #commits = []; #committing; #commitsItself; #inHand;

  /**
   * @param {Nodes} url
   * @param {SubscribeOptions} options
   * @param {() => void} [onDropped] called in order with the records when a running subscription is interrupted
   */
  constructor(url, options, onDropped) {
    this.#options = withTopics(options, 'subscribe(url, { topic })');
    if (options.from === 'snapshot') this.#snapshots = new SnapshotMerge();
    // The node would commit what it has sent, and so also the records that the loop never takes.
    this.#commitsItself = this.#options.from?.commit === 'auto';
    if (this.#commitsItself) this.#options.from = { ...this.#options.from, commit: 'client' };
    this.#onDropped = onDropped;
    this.#link = new Link(url, options, {
      opened: () => this.#begin(),
      frame: (frame) => this.#onFrame(frame),
      dropped: () => this.#dropped(),
      failed: (error) => this.#end(error),
      aborted: () => this.close(),
    });
    this.#left = options.limit ?? Infinity;
    this.#records = Math.min(options.window?.records ?? 1000, this.#left);
    this.#bytes = options.window?.bytes ?? 1 << 20;
    if (!(this.#records > 0 && this.#bytes > 0)) throw new RangeError('limit and window must be above 0');
    this.#link.open();
  }

  /** The position vector after the last record that was taken: give it as `from: { offsets }` to go on there. */
  get positions() {
    return structuredClone(this.#delivered);
  }

  /**
   * The ids of its topics: give them as `from: { offsets, ids }`, and a topic that was made again meanwhile is read
   * from its start.
   */
  get ids() {
    return structuredClone(this.#ids);
  }

  /**
   * Of a group: what was taken since the last time is done with; or these positions. Resolves when the group has them;
   * rejects if it refuses, or the connection is lost before it has answered: then what is not committed comes again.
   * Whoever does not wait is told by `onError`.
   *
   * @param {Positions} [positions]
   */
  commit(positions = this.#uncommitted) {
    if (positions === this.#uncommitted) this.#uncommitted = {};
    this.#inHand = undefined;
    if (!Object.keys(positions).length) return Promise.resolve();
    const done = new Promise((resolve, reject) => this.#commits.push({ resolve, reject }));
    done.catch((error) => this.#link.tell(error));
    merge(this.#toCommit, positions);
    if (this.#running) this.#sendCommit();
    else this.#lostCommits();
    return done;
  }

  close() {
    this.#commitTaken(true);
    this.#queue = [];
    this.#snapshots = this.#error = undefined;
    this.#end();
  }

  [Symbol.asyncIterator]() {
    return this;
  }

  next() {
    if (this.#left < 1 || this.#options.signal?.aborted) this.close();
    this.#inHand = undefined;
    this.#commitTaken();
    for (;;) {
      const removal = this.#queue[0]?.removals?.pop();
      if (removal) {
        this.#left--;
        return Promise.resolve({ value: removal, done: false });
      }
      const entry = this.#queue.shift();
      if (!entry) break;
      this.#passed(entry);
      if (entry.record) {
        this.#left--;
        this.#taken(entry.bytes);
        this.#inHand = entry.record;
        return Promise.resolve({ value: entry.record, done: false });
      }
    }
    if (this.#error) {
      const error = this.#error;
      this.#error = undefined;
      return Promise.reject(error);
    }
    if (this.#over) return Promise.resolve({ value: undefined, done: true });
    return new Promise((resolve, reject) => this.#waiting.push({ resolve, reject }));
  }

  /** A loop that throws calls this just as one that breaks, so its record does not count as done. */
  return(value) {
    const { topic, partition, offset } = this.#inHand ?? {};
    const taken = this.#uncommitted[topic];
    if (taken?.[partition] > offset) taken[partition] = offset;
    this.close();
    return Promise.resolve({ value, done: true });
  }

  #begin() {
    const { topics, from, filter, fields, policy, key, value, isolation, conflate, onCaughtUp } = this.#options;
    this.#usedRecords = this.#usedBytes = 0;
    this.#link.send({
      type: 'subscribe', id: 's', topics, filter, fields, policy, key, value, isolation,
      conflate: Boolean(conflate), caught_up: Boolean(onCaughtUp),
      from: this.#received && !from?.group && !this.#snapshots
        ? { offsets: this.#received, ids: this.#receivedIds, otherwise: 'earliest' }
        : from,
      credit: {
        records: Math.max(0, this.#records - this.#queued),
        bytes: Math.max(0, this.#bytes - this.#queuedBytes),
      },
    });
  }

  #dropped() {
    if (this.#onDropped && this.#running && !this.#over) {
      this.#put({ positions: {}, removals: [], tell: this.#onDropped });
      this.#wake();
    }
    this.#running = false;
    this.#lostCommits();
    if (this.#options.from?.group) {
      // what was not committed comes again, here or to another member
      this.#queue = [];
      this.#queued = this.#queuedBytes = 0;
    }
  }

  /** With `commit: 'auto'`, a record is done with when the loop asks for the next one, or at `close`. */
  #commitTaken(last = false) {
    if (this.#commitsItself && this.#running && !this.#over && (last || !this.#committing)) this.commit();
  }

  /** One at a time, for an answer does not say to which it belongs. */
  #sendCommit(last) {
    if (!this.#commits.length || (this.#committing && !last)) return;
    this.#committing = [...(this.#committing ?? []), ...this.#commits];
    this.#commits = [];
    this.#link.send({ type: 'commit', id: 's', positions: this.#toCommit });
    this.#toCommit = {};
  }

  #committed(error) {
    const done = this.#committing ?? [];
    this.#committing = undefined;
    done.forEach(({ resolve, reject }) => (error ? reject(error) : resolve()));
    this.#sendCommit();
  }

  #lostCommits() {
    const lost = [...(this.#committing ?? []), ...this.#commits];
    this.#committing = undefined;
    this.#commits = [];
    this.#toCommit = {};
    lost.forEach(({ reject }) => reject(new SluiceError('CONNECTION_LOST', 'nobody knows whether it was committed')));
  }

  #end(error) {
    if (this.#over) return;
    this.#over = true;
    this.#error = error;
    this.#sendCommit(true);
    this.#link.close();
    this.#wake();
  }

  #onFrame(frame) {
    const { type, topic, partition } = frame;
    if (type === 'records') this.#onRecords(frame);
    else if (type === 'progress') {
      if (this.#running) this.#put({ positions: frame.positions });
    } else if (type === 'gap' && frame.reason === 'deleted' && !this.#options.onGap && !this.#snapshots) {
      this.#end(new SluiceError('RECORDS_DELETED', `offsets ${frame.from} to ${frame.to - 1} of ${topic}-${partition}`
        + ' were deleted before they were read; pass onGap to go on without them'));
    } else if (type === 'gap') {
      const { from, to, reason } = frame;
      this.#put({
        positions: { [topic]: { [partition]: to } },
        tell: () => this.#options.onGap?.({ topic, partition, from, to, reason }),
      });
    } else if (type === 'caught_up') {
      this.#put({
        positions: structuredClone(frame.positions),
        removals: this.#snapshots?.caughtUp() ?? [],
        tell: () => this.#options.onCaughtUp?.(frame.positions),
      });
    } else if (type === 'subscribed') {
      this.#running = true;
      // of a group again and again: what others have now is not for this one to commit
      this.#uncommitted = only(frame.positions, this.#uncommitted);
      // it has every partition: others were of a topic that is gone
      if (!this.#options.from?.group) this.#received = {};
      this.#receivedIds = frame.ids;
      this.#put({
        positions: frame.positions,
        ids: frame.ids,
        all: !this.#options.from?.group,
        tell: () => this.#options.onSubscribed?.(frame.positions),
      });
      if (this.#snapshots) this.#put({ positions: {}, removals: this.#snapshots.subscribed(frame.ids) });
    } else if (type === 'committed') this.#committed();
    else if (type === 'error') this.#onError(new SluiceError(frame.code, frame.message), frame.fatal);
    if (this.#waiting.length && !this.#queue.length) this.#commitTaken();
    this.#wake();
  }

  #onError(error, fatal) {
    if (!fatal && this.#committing) {
      this.#committed(error);
      return;
    }
    this.#link.error(error, fatal, this.#running);
  }

  #onRecords({ topic, partition, next, bytes, records }) {
    const fresh = records.map((record) => toRecord(topic, partition, record, this.#options))
      .filter((record) => this.#snapshots?.add(record) ?? true);
    const last = fresh.length - 1;
    const freshBytes = fresh.length ? bytes : 0;
    this.#queued += fresh.length;
    this.#queuedBytes += freshBytes;
    if (fresh.length < records.length) this.#giveBack(records.length - fresh.length, bytes - freshBytes);
    fresh.forEach((record, i) => this.#put({
      record,
      positions: { [topic]: { [partition]: i === last ? next : record.offset + 1 } },
      bytes: i === last ? bytes : 0,
    }));
  }

  /** An entry with `removals`, even with none, waits until the loop has finished with the record before it. */
  #put(entry) {
    if (this.#over) return;
    merge(this.#received ??= {}, entry.positions);
    if (entry.record || entry.removals || (entry.tell && this.#queue.length)) this.#queue.push(entry);
    else {
      const last = this.#queue.at(-1);
      if (last) merge(last.positions, entry.positions);
      else this.#passed(entry);
    }
  }

  /** Everything before it was taken. */
  #passed({ positions, ids, all, tell }) {
    if (all) this.#delivered = {};
    if (ids) this.#ids = ids;
    merge(this.#delivered, positions);
    merge(this.#uncommitted, positions);
    tell?.();
  }

  #wake() {
    while (this.#waiting.length && (this.#over || this.#left < 1 || this.#queue.length)) {
      const { resolve, reject } = this.#waiting.shift();
      try {
        this.next().then(resolve, reject);
      } catch (thrownByCallback) {
        reject(thrownByCallback);
      }
    }
  }

  #taken(bytes) {
    this.#queued--;
    this.#queuedBytes -= bytes;
    // what the limit leaves over is not asked for
    const surplus = this.#records > this.#left;
    if (surplus) this.#records--;
    this.#giveBack(surplus ? 0 : 1, bytes);
  }

  /** Gives back credit in halves of the window. */
  #giveBack(records, bytes) {
    this.#usedRecords += records;
    this.#usedBytes += bytes;
    if (this.#usedRecords * 2 >= this.#records || this.#usedBytes * 2 >= this.#bytes) {
      this.#link.send({ type: 'credit', id: 's', records: this.#usedRecords, bytes: this.#usedBytes });
      this.#usedRecords = this.#usedBytes = 0;
    }
  }
}
