// SPDX-License-Identifier: Apache-2.0
import { SluiceError } from './error.js';
import { identity, mapKey } from './snapshot.js';
import { Subscription } from './subscription.js';
import { withTopics } from './topics.js';
/** @import { Nodes, SluiceRecord, TableOptions, TableState } from '../resources/io/sluice/http/web/sluice.js' */

/** Each published map is a copy, so a larger table gathers changes for longer. */
const ROWS_PER_MS = 500;

/**
 * The latest value of each key, as a store for React's `useSyncExternalStore`. It is connected while it has listeners.
 *
 * @param {Nodes} url
 * @param {TableOptions} options
 */
export function table(url, options) {
  const store = new TableStore(url, withTopics(options, 'table(url, { topic })'));
  const initial = store.state;
  return {
    subscribe: (/** @type {() => void} */ listener) => store.subscribe(listener),
    getSnapshot: () => store.state,
    getServerSnapshot: () => initial,
    close: () => store.close(),
  };
}

class TableStore {
  /** @type {TableState<any, any>} */ state = { rows: new Map(), status: 'loading' };
  #url; #options; #listeners = new Set(); #records; #publishing; #stopping; #loaded = false; #warned = false;
  /** @type {TableRows | undefined} */ #rows;

  /**
   * @param {Nodes} url
   * @param {TableOptions} options
   */
  constructor(url, options) {
    this.#url = url;
    this.#options = options;
  }

  /** @param {() => void} listener */
  subscribe(listener) {
    const notify = () => this.#listeners.has(notify) && listener();
    this.#listeners.add(notify);
    clearTimeout(this.#stopping);
    if (!this.#rows) this.#run();
    return () => {
      if (!this.#listeners.delete(notify) || this.#listeners.size) return;
      // React's StrictMode subscribes again at once.
      this.#stopping = setTimeout(() => {
        this.#wait();
        this.#stop();
      });
    };
  }

  close() {
    this.#listeners.clear();
    this.#publish('failed', this.state.error ?? new SluiceError('CLOSED', 'the table was closed'));
    this.#stop();
  }

  #stop() {
    clearTimeout(this.#stopping);
    this.#records?.return();
    this.#records = this.#rows = undefined;
  }

  async #run() {
    const rows = this.#rows = new TableRows((error) => this.#warn(error));
    this.#wait();
    try {
      this.#records = new Subscription(this.#url, {
        ...this.#options,
        from: 'snapshot',
        fields: ['key', 'value', 'timestamp'],
        limit: undefined,
        onCaughtUp: (positions) => {
          this.#loaded = true;
          this.#publish('live');
          this.#options.onCaughtUp?.(positions);
        },
      }, () => this.#wait());
      for await (const record of this.#records) {
        if (this.#rows !== rows) return;
        rows.apply(record);
        if (this.state.status !== 'live') continue;
        this.#publishing ??= setTimeout(() => this.#publish('live'), this.state.rows.size / ROWS_PER_MS);
      }
      if (this.#rows === rows) this.close();
    } catch (error) {
      if (this.#rows !== rows) return;
      this.#records?.return();
      this.#publish('failed', error);
    }
  }

  #wait() {
    this.#publish(this.#loaded ? 'reconnecting' : 'loading');
  }

  /**
   * @param {TableState['status']} status
   * @param {SluiceError} [error]
   */
  #publish(status, error) {
    clearTimeout(this.#publishing);
    this.#publishing = undefined;
    const whole = status === 'live' || this.state.status === 'live';
    const rows = whole ? this.#rows.copy() : this.state.rows;
    if (rows === this.state.rows && status === this.state.status) return;
    this.state = { rows, status, ...(error && { error }) };
    // A listener that throws must not stop the table or the other listeners.
    this.#listeners.forEach((notify) => queueMicrotask(notify));
  }

  #warn(error) {
    if (!this.#warned) (this.#options.onError ?? console.warn)(error);
    this.#warned = true;
  }
}

/** Folds changes into the value of each key. If several partitions have a key, the newest record wins. */
class TableRows {
  #versions = new Map(); #copy; #warn;

  /** @param {(error: SluiceError) => void} warn */
  constructor(warn) {
    this.#warn = warn;
  }

  /** @param {SluiceRecord<unknown, unknown>} record */
  apply(record) {
    const key = mapKey(record.key);
    const before = this.#versions.get(key) ?? [];
    const versions = before.filter((version) => identity(version) !== identity(record));
    if (!record.removed) versions.push(record);
    versions.sort((a, b) =>
      b.timestamp - a.timestamp || b.topic.localeCompare(a.topic) || b.partition - a.partition || b.offset - a.offset);
    if (versions[0] !== before[0]) this.#copy = undefined;
    if (versions.length) this.#versions.set(key, versions);
    else this.#versions.delete(key);
    if (versions.length > 1 && before.length === 1) {
      const places = versions.map(({ topic, partition, offset }) => `${topic}-${partition}@${offset}`).join(' and ');
      this.#warn(new SluiceError('DUPLICATE_KEY',
        `${places} have the same key, and the table shows the newest. Keep each key in one partition`));
    }
  }

  /** Returns the same map until a row changes. */
  copy() {
    if (!this.#copy) {
      this.#copy = new Map();
      this.#versions.forEach((versions, key) => this.#copy.set(key, versions[0].value));
    }
    return this.#copy;
  }
}
