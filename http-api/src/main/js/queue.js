// SPDX-License-Identifier: Apache-2.0
import { toRecord } from './decoding.js';
import { SluiceError } from './error.js';
import { Link } from './link.js';
import { withTopics } from './topics.js';
/** @import { Nodes, QueueOptions } from '../resources/io/sluice/http/web/sluice.js' */

// A job that still waits in the client goes back this share of its lock before the lock expires.
const RETURN_AHEAD = 0.1;

/**
 * The records of a work queue, as an async iterable:
 * `for await (const job of queue(url, { group, topic })) await job.accept()`. Each record goes to one worker of the
 * group. It is delivered again unless that worker accepts or rejects it in time.
 *
 * @param {Nodes} url
 * @param {QueueOptions} options
 */
export function queue(url, options) {
  return new Queue(url, options);
}

/** @param {{ delay?: number }} [options] */
function delayOf(options) {
  if (typeof options === 'number') throw new TypeError('name the delay: release({ delay })');
  const delay = options?.delay;
  if (delay === undefined) return undefined;
  if (typeof delay === 'number' && delay >= 0 && delay <= Number.MAX_SAFE_INTEGER) return Math.ceil(delay);
  throw new RangeError('delay must be a number of milliseconds, 0 or more');
}

class Queue {
  #options; #link; #window; #left; #running = false; #over = false; #error;
  #ready = []; #waiting = []; #answers = []; #credit = 0;
  // the deliveries that count against the window, each with the timer of its lock
  #held = new Map();
  // A delivery whose delay was refused may still be locked, so the worker can settle it in another way.
  #refused = new WeakSet();

  /**
   * @param {Nodes} url
   * @param {QueueOptions} options
   */
  constructor(url, options) {
    this.#options = withTopics(options, 'queue(url, { group, topic })');
    if (!options.group) throw new TypeError('which group? queue(url, { group, topic })');
    this.#window = options.window?.records ?? 1;
    this.#left = options.limit ?? Infinity;
    if (!(this.#window > 0 && this.#left > 0)) throw new RangeError('limit and window must be above 0');
    this.#link = new Link(url, options, {
      opened: () => this.#begin(),
      frame: (frame) => this.#onFrame(frame),
      dropped: () => this.#dropped(),
      failed: (error) => this.#end(error),
      aborted: () => this.close(),
    });
    this.#link.open();
  }

  close() {
    this.#error = undefined;
    this.#end();
  }

  [Symbol.asyncIterator]() {
    return this;
  }

  next() {
    if (this.#options.signal?.aborted) this.close();
    return new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject });
      this.#advance();
    });
  }

  return(value) {
    this.close();
    return Promise.resolve({ value, done: true });
  }

  #begin() {
    const { topics, group, ack, filter, fields, key, value } = this.#options;
    this.#link.send({ type: 'subscribe', id: 's', topics, from: { share: group, ack }, filter, fields, key, value });
  }

  #onFrame(frame) {
    const { type, code, message } = frame;
    if (type === 'records') frame.records.forEach((record) => this.#deliver(frame, record));
    else if (type === 'acked') this.#answers.shift()?.();
    else if (code === 'ACK_REFUSED') this.#answers.shift()?.(new SluiceError(code, message));
    else if (type === 'error') this.#link.error(new SluiceError(code, message), frame.fatal, this.#running);
    else if (type === 'subscribed') {
      this.#running = true;
      this.#options.onSubscribed?.();
    }
    this.#advance();
  }

  #deliver({ topic, partition, lock }, record) {
    const delivery = { ...toRecord(topic, partition, record, this.#options), count: record.n, lock };
    for (const outcome of ['accept', 'release', 'reject', 'renew']) {
      delivery[outcome] = (options) =>
        this.#ack(delivery, outcome, outcome === 'release' ? delayOf(options) : undefined);
    }
    this.#credit--;
    this.#ready.push(delivery);
    if (this.#options.ack !== 'auto') this.#hold(delivery);
  }

  #hold(delivery) {
    const after = (share, action) => this.#held.set(delivery, setTimeout(action, delivery.lock * share));
    after(1 - RETURN_AHEAD, () => {
      if (this.#ready.includes(delivery)) {
        this.#ready = this.#ready.filter((other) => other !== delivery);
        this.#ack(delivery, 'unused');
      } else {
        after(RETURN_AHEAD, () => {
          this.#held.delete(delivery);
          this.#advance();
        });
      }
    });
  }

  /** Tells the node which jobs the program has got, because only these count as attempts. */
  #leave() {
    if (this.#running) {
      const ready = new Set(this.#ready);
      for (const { topic, partition, offset } of [...this.#held.keys()].filter((job) => !ready.has(job))) {
        this.#link.send({ type: 'ack', id: 's', topic, partition, abandon: [[offset, offset]] });
      }
      this.#link.send({ type: 'unsubscribe', id: 's', rest_unused: true });
    }
    this.#link.close();
  }

  #ack(delivery, outcome, delay) {
    const { topic, partition, offset } = delivery;
    const done = new Promise((resolve, reject) => {
      if (!this.#held.has(delivery) && !this.#refused.delete(delivery)) {
        const message = `offset ${offset} of ${topic}-${partition} is no longer locked for this worker`;
        throw new SluiceError('ACK_REFUSED', message);
      }
      clearTimeout(this.#held.get(delivery));
      this.#link.send({ type: 'ack', id: 's', topic, partition, [outcome]: [[offset, offset]], delay });
      const settle = (error) => {
        clearTimeout(this.#held.get(delivery));
        const locked = this.#held.delete(delivery) || !error;
        if (locked && outcome === 'renew') this.#hold(delivery);
        if (delay !== undefined && error?.code === 'ACK_REFUSED') this.#refused.add(delivery);
        if (error) reject(error);
        else resolve(undefined);
      };
      // the node answers in order
      this.#answers.push(settle);
    });
    done.catch((error) => this.#link.tell(error));
    return done;
  }

  /** The node releases the records of a closed connection. */
  #dropped() {
    this.#running = false;
    this.#credit = 0;
    if (this.#over || this.#options.ack !== 'auto') this.#ready = [];
    this.#held.forEach((timer) => clearTimeout(timer));
    this.#held.clear();
    this.#refused = new WeakSet();
    this.#answers.splice(0)
      .forEach((settle) => settle(new SluiceError('CONNECTION_LOST', 'the record may be delivered again')));
    if (this.#over || !this.#left) this.#link.close();
  }

  #end(error) {
    if (!this.#over) this.#error = error;
    this.#over = true;
    if (error) this.#link.close();
    this.#advance();
  }

  /** Serves the callers of `next`, then closes the connection or fills the window. */
  #advance() {
    while (this.#waiting.length && (this.#over || !this.#left || this.#ready.length)) {
      const { resolve, reject } = this.#waiting.shift();
      const value = this.#over ? undefined : this.#ready.shift();
      if (value) this.#left--;
      if (this.#error) reject(this.#error);
      else resolve({ value, done: !value });
      this.#error = undefined;
    }
    const room = this.#window - Math.max(this.#held.size, this.#ready.length);
    const records = Math.min(room, this.#left - this.#ready.length) - this.#credit;
    if (this.#over || (!this.#left && !this.#held.size)) {
      if (!this.#answers.length) this.#leave();
    } else if (this.#running && records > 0) {
      this.#credit += records;
      this.#link.send({ type: 'credit', id: 's', records });
    }
  }
}
