// SPDX-License-Identifier: Apache-2.0
import { SluiceError } from './error.js';
import { Link } from './link.js';
/** @import { Nodes, QueryOptions } from '../resources/io/sluice/http/web/sluice.js' */

/**
 * The rows of a live query or a lookup, as an async iterable:
 * `for await (const { row } of query(url, 'SELECT ... WHERE item = :item', { item }))`. After a lost connection a live
 * query continues with exactly the next row, or fails with `RUN_GONE`. `query(url, { grant })` runs the grant's query.
 *
 * @param {Nodes} url
 * @param {string | QueryOptions} sql
 * @param {Record<string, unknown>} [parameters]
 * @param {QueryOptions} [options]
 */
export function query(url, sql, parameters, options) {
  if (typeof sql === 'object' && sql) return new Query(url, undefined, {}, sql);
  return new Query(url, /** @type {string} */ (sql), parameters ?? {}, options ?? {});
}

class Query {
  #options; #link; #request; #records; #bytes; #nodes; #refusals = 0;
  #queue = []; #waiting = []; #usedRecords = 0; #usedBytes = 0;
  #names; #resume; #received = false; #running = false; #over = false; #error;

  /**
   * @param {Nodes} url
   * @param {string | undefined} sql
   * @param {Record<string, unknown>} parameters
   * @param {QueryOptions} options
   */
  constructor(url, sql, parameters, options) {
    if (typeof sql !== 'string' && !options.grant) throw new TypeError('which query? query(url, sql, parameters)');
    const texts = (values = {}) =>
      Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value)]));
    this.#options = options;
    // a copy, because a resumed query must be the same one
    this.#request = sql === undefined ? {} : {
      sql,
      parameters: JSON.parse(JSON.stringify(parameters, toParameter)),
      settings: texts(options.settings),
      variables: texts(options.variables),
    };
    this.#records = options.window?.records ?? 1000;
    this.#bytes = options.window?.bytes ?? 1 << 20;
    if (!(this.#records > 0 && this.#bytes > 0)) throw new RangeError('window must be above 0');
    this.#nodes = [url].flat().length;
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
    this.#queue = [];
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
    const queued = this.#queue.reduce((sum, { bytes }) => sum + bytes, 0);
    this.#usedRecords = 0;
    // a large row may have overdrawn the window, and credit cannot be negative
    this.#usedBytes = Math.min(0, this.#bytes - queued);
    const credit = { records: this.#records - this.#queue.length, bytes: Math.max(0, this.#bytes - queued) };
    this.#link.send({ type: 'query', id: 's', ...this.#request, ...this.#resume, credit });
  }

  #dropped() {
    this.#running = false;
    if (this.#received && !this.#resume) {
      this.#end(new SluiceError('CONNECTION_LOST', 'the connection was lost in the middle of a lookup: run it again'));
    }
  }

  #onFrame(frame) {
    const { type, code, message, line, column } = frame;
    if (type === 'rows') this.#onRows(frame);
    else if (type === 'columns') this.#onColumns(frame);
    else if (type === 'end') this.#end();
    else if (type === 'error') {
      // only one node has the run, and it may be another one of the list
      const elsewhere = code === 'RUN_GONE' && !this.#running && ++this.#refusals < this.#nodes;
      const error = Object.assign(new SluiceError(code, message), line && { line, column });
      this.#link.error(error, frame.fatal, this.#running, elsewhere);
    }
    this.#advance();
  }

  #onColumns({ columns, table, warnings, run, position }) {
    this.#running = true;
    this.#refusals = 0;
    if (run) this.#resume ??= { run, position, delivered: 0 };
    if (this.#names) return;
    this.#names = columns.map(({ name }) => name);
    this.#options.onColumns?.(columns, table, warnings);
  }

  #onRows({ rows, position, bytes }) {
    this.#received = true;
    rows.forEach(({ values, ...marks }, i) => this.#queue.push({
      value: { row: Object.fromEntries(this.#names.map((name, at) => [name, values[at] ?? null])), ...marks },
      bytes: i === rows.length - 1 ? bytes : 0,
    }));
    if (!this.#resume) return;
    this.#resume.position = position;
    this.#resume.delivered += rows.length;
  }

  #end(error) {
    if (this.#over) return;
    this.#over = true;
    this.#error = error;
    this.#link.close();
    this.#advance();
  }

  /** Serves the callers of `next`, and gives back credit in halves of the window. */
  #advance() {
    while (this.#waiting.length && this.#queue.length) {
      const { value, bytes } = this.#queue.shift();
      this.#usedRecords++;
      this.#usedBytes += bytes;
      this.#waiting.shift().resolve({ value, done: false });
    }
    while (this.#over && this.#waiting.length) {
      const { resolve, reject } = this.#waiting.shift();
      if (this.#error) reject(this.#error);
      else resolve({ value: undefined, done: true });
      this.#error = undefined;
    }
    const halfUsed = this.#usedRecords * 2 >= this.#records || this.#usedBytes * 2 >= this.#bytes;
    if (this.#running && this.#usedBytes >= 0 && halfUsed) {
      this.#link.send({ type: 'credit', id: 's', records: this.#usedRecords, bytes: this.#usedBytes });
      this.#usedRecords = this.#usedBytes = 0;
    }
  }
}

/**
 * JSON would silently drop or change some values.
 *
 * @param {string} name
 * @param {unknown} value
 */
function toParameter(name, value) {
  if (value === undefined || (typeof value === 'number' && !Number.isFinite(value))) {
    throw new TypeError(`the parameter ${name} is ${value}`);
  }
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  return value;
}
