// SPDX-License-Identifier: Apache-2.0
/** Subscriptions, work queues, SQL queries and producing, for browsers and Node 20 or newer. The protocol is described in docs/reference/websocket.md. */

// an idle subscription is told so every 20 s
const SILENCE_MS = 45_000;
const OPEN_MS = 10_000;
// the server closed for something that this side would only send again
const REFUSED = new Set([1002, 1003, 1007, 1008, 1009]);
const NO_ROUTE = new Set(['NOTHING_HERE', 'WRONG_METHOD', 'HTTP_404', 'HTTP_405']);
const RETRIABLE = new Set(['LEADER_NOT_AVAILABLE', 'COORDINATOR_NOT_AVAILABLE', 'NOT_SERVED_HERE', 'READ_FAILED', 'TOO_MANY_SUBSCRIPTIONS', 'INTERNAL_ERROR', 'ENDED']);

/** What the server refused. `code` is for programs, `message` for people. */
export class SluiceError extends Error {
  constructor(code, message) {
    super(message);
    this.name = 'SluiceError';
    this.code = code;
  }
}

/**
 * Records of one or more topics, as an async iterable: `for await (const record of subscribe(url, { topic: 'orders' }))`.
 * Lost connections are taken up again, at exactly the next record. `url` may be a list of nodes: where one is gone, the next is tried.
 */
export function subscribe(url, options) {
  return new Subscription(url, options);
}

class Subscription {
  #options; #link;
  #queue = []; #waiting = [];
  #left; #records; #bytes; #usedRecords = 0; #usedBytes = 0; #queued = 0; #queuedBytes = 0;
  #received; #receivedIds; #delivered = {}; #ids; #running = false; #over = false; #error;
  #uncommitted = {}; #toCommit = {}; #commits = []; #committing;

  constructor(url, options) {
    this.#options = withTopics(options, 'subscribe(url, { topic })');
    this.#link = new Link(url, options, {
      opened: () => this.#begin(), frame: (frame) => this.#onFrame(frame), dropped: () => this.#dropped(), failed: (error) => this.#end(error),
    });
    this.#left = options.limit ?? Infinity;
    this.#records = Math.min(options.window?.records ?? 1000, this.#left);
    this.#bytes = options.window?.bytes ?? 1 << 20;
    if (!(this.#records > 0 && this.#bytes > 0)) throw new RangeError('limit and window must be above 0');
    if (options.signal?.aborted) this.#over = true;
    else {
      options.signal?.addEventListener('abort', () => this.close(), { once: true });
      this.#link.connect();
    }
  }

  /** The position vector after the last record that was taken: give it as `from: { offsets }` to go on there. */
  get positions() {
    return structuredClone(this.#delivered);
  }

  /** The ids of its topics: give them as `from: { offsets, ids }`, and a topic that was made again meanwhile is read from its start. */
  get ids() {
    return structuredClone(this.#ids);
  }

  /**
   * Of a group: what was taken since the last time is done with; or these positions. Resolves when the group has them; rejects if it refuses, or the connection
   * is lost before it has answered: then what is not committed comes again. Whoever does not wait is told by `onError`.
   */
  commit(positions = this.#uncommitted) {
    if (positions === this.#uncommitted) this.#uncommitted = {};
    if (!Object.keys(positions).length) return Promise.resolve();
    const done = new Promise((resolve, reject) => this.#commits.push({ resolve, reject }));
    done.catch((error) => this.#link.tell(error));
    merge(this.#toCommit, positions);
    if (this.#running) this.#sendCommit();
    else this.#lostCommits();
    return done;
  }

  close() {
    this.#end();
  }

  [Symbol.asyncIterator]() {
    return this;
  }

  next() {
    if (this.#left < 1) this.return();
    for (;;) {
      const entry = this.#queue.shift();
      if (!entry) break;
      this.#passed(entry);
      if (entry.record) {
        this.#left--;
        this.#taken(entry.bytes);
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

  return(value) {
    this.#end();
    this.#queue = [];
    return Promise.resolve({ value, done: true });
  }

  #begin() {
    const { topics, from, filter, fields, policy, key, value, isolation } = this.#options;
    this.#usedRecords = this.#usedBytes = 0;
    this.#link.send({
      type: 'subscribe', id: 's', topics, filter, fields, policy, key, value, isolation,
      from: this.#received && !from?.group ? { offsets: this.#received, ids: this.#receivedIds, otherwise: 'earliest' } : from,
      credit: { records: Math.max(0, this.#records - this.#queued), bytes: Math.max(0, this.#bytes - this.#queuedBytes) },
    });
  }

  #dropped() {
    this.#running = false;
    this.#lostCommits();
    const { from } = this.#options;
    if (from?.group && from.commit !== 'auto') {
      // what was not committed comes again, here or to another member
      this.#queue = [];
      this.#queued = this.#queuedBytes = 0;
    }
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
    } else if (type === 'gap') {
      const { from, to, reason } = frame;
      this.#put({
        positions: { [topic]: { [partition]: to } },
        tell: () => this.#options.onGap?.({ topic, partition, from, to, reason }),
      });
    } else if (type === 'subscribed') {
      this.#running = true;
      // of a group again and again: what others have now is not for this one to commit
      this.#uncommitted = only(frame.positions, this.#uncommitted);
      // it has every partition: others were of a topic that is gone
      if (!this.#options.from?.group) this.#received = {};
      this.#receivedIds = frame.ids;
      this.#put({ positions: frame.positions, ids: frame.ids, all: !this.#options.from?.group, tell: () => this.#options.onSubscribed?.(frame.positions) });
    } else if (type === 'committed') this.#committed();
    else if (type === 'error') this.#onError(new SluiceError(frame.code, frame.message), frame.fatal);
    this.#wake();
  }

  #onError(error, fatal) {
    if (!this.#running && this.#receivedIds && error.code === 'MALFORMED_FRAME') {
      // a node of an earlier version knows no ids
      this.#receivedIds = undefined;
      this.#begin();
      return;
    }
    if (!fatal && this.#committing) {
      this.#committed(error);
      return;
    }
    this.#link.error(error, fatal, this.#running);
  }

  #onRecords({ topic, partition, next, bytes, records }) {
    const last = records.length - 1;
    this.#queued += records.length;
    this.#queuedBytes += bytes;
    records.forEach((r, i) => this.#put({
      record: toRecord(topic, partition, r, this.#options),
      positions: { [topic]: { [partition]: i === last ? next : r.o + 1 } },
      bytes: i === last ? bytes : 0,
    }));
  }

  #put(entry) {
    merge(this.#received ??= {}, entry.positions);
    if (entry.record || (entry.tell && this.#queue.length)) this.#queue.push(entry);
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
      this.next().then(resolve, reject);
    }
  }

  /** Gives back credit for what was taken, in halves of the window. */
  #taken(bytes) {
    this.#queued--;
    this.#queuedBytes -= bytes;
    // what the limit leaves over is not asked for
    if (this.#records > this.#left) this.#records--;
    else this.#usedRecords++;
    this.#usedBytes += bytes;
    if (this.#usedRecords * 2 >= this.#records || this.#usedBytes * 2 >= this.#bytes) {
      this.#link.send({ type: 'credit', id: 's', records: this.#usedRecords, bytes: this.#usedBytes });
      this.#usedRecords = this.#usedBytes = 0;
    }
  }
}

/**
 * The records of a work queue, as an async iterable: `for await (const job of queue(url, { group, topic })) await job.accept()`.
 * Each record goes to one worker of the group. It is delivered again unless that worker accepts or rejects it in time.
 */
export function queue(url, options) {
  return new Queue(url, options);
}

class Queue {
  #options; #link; #window; #left; #running = false; #over = false; #error;
  #ready = []; #waiting = []; #answers = []; #credit = 0;
  // the deliveries that count against the window, each with the timer of its lock
  #held = new Map();

  constructor(url, options) {
    this.#options = withTopics(options, 'queue(url, { group, topic })');
    if (!options.group) throw new TypeError('which group? queue(url, { group, topic })');
    this.#window = options.window?.records ?? 1;
    this.#left = options.limit ?? Infinity;
    if (!(this.#window > 0 && this.#left > 0)) throw new RangeError('limit and window must be above 0');
    this.#link = new Link(url, options, {
      opened: () => this.#begin(), frame: (frame) => this.#onFrame(frame), dropped: () => this.#dropped(), failed: (error) => this.#end(error),
    });
    options.signal?.addEventListener('abort', () => this.close(), { once: true });
    if (options.signal?.aborted) this.close();
    else this.#link.connect();
  }

  close() {
    this.#end();
  }

  [Symbol.asyncIterator]() {
    return this;
  }

  next() {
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
    for (const outcome of ['accept', 'release', 'reject', 'renew']) delivery[outcome] = () => this.#ack(delivery, outcome);
    this.#credit--;
    this.#ready.push(delivery);
    if (this.#options.ack !== 'auto') this.#hold(delivery);
  }

  #hold(delivery) {
    this.#held.set(delivery, setTimeout(() => {
      this.#held.delete(delivery);
      this.#ready = this.#ready.filter((other) => other !== delivery);
      this.#advance();
    }, delivery.lock));
  }

  #ack(delivery, outcome) {
    const { topic, partition, offset } = delivery;
    const done = new Promise((resolve, reject) => {
      if (!this.#held.has(delivery)) throw new SluiceError('ACK_REFUSED', `offset ${offset} of ${topic}-${partition} is no longer locked for this worker`);
      clearTimeout(this.#held.get(delivery));
      this.#link.send({ type: 'ack', id: 's', topic, partition, [outcome]: [[offset, offset]] });
      // the node answers in order
      this.#answers.push((error) => {
        clearTimeout(this.#held.get(delivery));
        if (this.#held.delete(delivery) && outcome === 'renew') this.#hold(delivery);
        if (error) reject(error);
        else resolve();
      });
    });
    done.catch((error) => this.#link.tell(error));
    return done;
  }

  /** The node releases the records of a closed connection. */
  #dropped() {
    this.#running = false;
    this.#credit = 0;
    if (this.#options.ack !== 'auto') this.#ready = [];
    this.#held.forEach((timer) => clearTimeout(timer));
    this.#held.clear();
    this.#answers.splice(0).forEach((answer) => answer(new SluiceError('CONNECTION_LOST', 'the record may be delivered again')));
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
    const records = Math.min(this.#window - Math.max(this.#held.size, this.#ready.length), this.#left - this.#ready.length) - this.#credit;
    if (this.#over || (!this.#left && !this.#held.size)) {
      if (!this.#answers.length) this.#link.close();
    } else if (this.#running && records > 0) {
      this.#credit += records;
      this.#link.send({ type: 'credit', id: 's', records });
    }
  }
}

/**
 * The rows of a live query or a lookup, as an async iterable: `for await (const { row } of query(url, 'SELECT ... WHERE item = :item', { item }))`.
 * After a lost connection a live query continues with exactly the next row, or fails with `RUN_GONE`.
 */
export function query(url, sql, parameters, options) {
  return new Query(url, sql, parameters ?? {}, options ?? {});
}

class Query {
  #options; #link; #request; #records; #bytes; #nodes; #refusals = 0;
  #queue = []; #waiting = []; #usedRecords = 0; #usedBytes = 0;
  #names; #resume; #received = false; #running = false; #over = false; #error;

  constructor(url, sql, parameters, options) {
    if (typeof sql !== 'string') throw new TypeError('which query? query(url, sql, parameters)');
    const texts = (values = {}) => Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value)]));
    this.#options = options;
    // a copy, because a resumed query must be the same one
    this.#request = { sql, parameters: JSON.parse(JSON.stringify(parameters, toParameter)), settings: texts(options.settings), variables: texts(options.variables) };
    this.#records = options.window?.records ?? 1000;
    this.#bytes = options.window?.bytes ?? 1 << 20;
    if (!(this.#records > 0 && this.#bytes > 0)) throw new RangeError('window must be above 0');
    this.#nodes = [url].flat().length;
    this.#link = new Link(url, options, {
      opened: () => this.#begin(), frame: (frame) => this.#onFrame(frame), dropped: () => this.#dropped(), failed: (error) => this.#end(error),
    });
    options.signal?.addEventListener('abort', () => this.close(), { once: true });
    if (options.signal?.aborted) this.close();
    else this.#link.connect();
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
    if (this.#received && !this.#resume) this.#end(new SluiceError('CONNECTION_LOST', 'the connection was lost in the middle of a lookup: run it again'));
  }

  #onFrame(frame) {
    const { type, code, message, line, column } = frame;
    if (type === 'rows') this.#onRows(frame);
    else if (type === 'columns') this.#onColumns(frame);
    else if (type === 'end') this.#end();
    else if (type === 'error') {
      // only one node has the run, and it may be another one of the list
      const elsewhere = code === 'RUN_GONE' && !this.#running && ++this.#refusals < this.#nodes;
      this.#link.error(Object.assign(new SluiceError(code, message), line && { line, column }), frame.fatal, this.#running, elsewhere);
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
    if (this.#running && this.#usedBytes >= 0 && (this.#usedRecords * 2 >= this.#records || this.#usedBytes * 2 >= this.#bytes)) {
      this.#link.send({ type: 'credit', id: 's', records: this.#usedRecords, bytes: this.#usedBytes });
      this.#usedRecords = this.#usedBytes = 0;
    }
  }
}

/** JSON would silently drop or change some values. */
function toParameter(name, value) {
  if (value === undefined || (typeof value === 'number' && !Number.isFinite(value))) throw new TypeError(`the parameter ${name} is ${value}`);
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  return value;
}

/** The connection of a subscription, queue or query: one WebSocket after another, with login, back-off and failover. */
class Link {
  #options; #owner; #urls; #Socket; #socket; #timer; #attempts = 0; #over = false;
  // A path is a prefix, or the socket's own: both readings are tried until one opens.
  #readings = new Map(); #secondReading = false;

  constructor(url, options, owner) {
    this.#options = { ...options };
    this.#owner = owner;
    this.#urls = [url].flat().map((one) => {
      const [prefixed, exact] = [address(one, 'ws', '/v1/subscribe'), address(one, 'ws')];
      if (prefixed !== exact && new URL(exact).pathname !== '/') this.#readings.set(prefixed, exact).set(exact, prefixed);
      return prefixed;
    });
    this.#Socket = options.WebSocket ?? globalThis.WebSocket;
    if (!this.#Socket) throw new TypeError('no WebSocket here: give one as the option WebSocket');
  }

  async connect() {
    const [url] = this.#urls;
    let socket, ticket;
    try {
      ticket = await (this.#options.ticket || this.#options.credentials ? this.#ticket(url) : undefined);
    } catch (cause) {
      const error = new SluiceError('NO_TICKET', cause.message);
      if (cause instanceof SluiceError && ['UNAUTHORIZED', 'FORBIDDEN'].includes(cause.code)) this.#owner.failed(cause);
      else this.#retry(error);
      if (!this.#secondReading) this.tell(error);
      return;
    }
    if (this.#over) return;
    try {
      socket = new this.#Socket(url, ['sluice.v1.json'].concat(ticket ? 'sluice.ticket.' + ticket : []));
    } catch (error) {
      this.#owner.failed(error);
      return;
    }
    this.#socket = socket;
    this.#expectLife(OPEN_MS);
    const mine = (handle) => (event) => { if (this.#socket === socket) handle(event); };
    socket.onopen = mine(() => {
      this.#readings.delete(url);
      this.#secondReading = false;
      this.#expectLife();
      this.#owner.opened();
    });
    socket.onmessage = mine((event) => this.#onFrame(parse(event.data, [this.#options.key, this.#options.value])));
    // some implementations report only one of the two if there is no server
    socket.onclose = socket.onerror = mine(({ code, reason }) => (REFUSED.has(code) ? this.#owner.failed(new SluiceError('PROTOCOL_ERROR', reason)) : this.#retry()));
  }

  send(frame) {
    if (this.#socket?.readyState === 1) this.#socket.send(JSON.stringify(frame));
  }

  error(error, fatal, running, retriable = RETRIABLE.has(error.code)) {
    if (fatal && retriable) this.#retry(error);
    else if (fatal || !running) this.#owner.failed(error);
    this.tell(error);
  }

  tell(error) {
    if (!this.#over) this.#options.onError?.(error);
  }

  close() {
    if (this.#over) return;
    this.#over = true;
    this.#drop();
  }

  #onFrame(frame) {
    const { type, code, message } = frame;
    this.#expectLife();
    if (type === 'subscribed' || type === 'columns') this.#attempts = 0;
    if (type === 'expiring') {
      // if this fails, the node repeats its warning
      this.#ticket(this.#urls[0]).then(
        (ticket) => ticket && this.send({ type: 'authenticate', ticket }),
        (cause) => this.tell(new SluiceError('NO_TICKET', cause.message)));
    } else if (code === 'UNAUTHORIZED' && !frame.fatal) this.tell(new SluiceError(code, message));
    else if (type !== 'bye') this.#owner.frame(frame);
    else if (frame.reconnect) this.#retry(undefined, frame.to?.filter((url) => mayFollow(this.#urls[0], url)));
    else this.#owner.failed(new SluiceError('BYE', frame.reason));
  }

  /** Without `ticket` and `credentials`, the page's cookie identifies the user. */
  async #ticket(url) {
    const { ticket, credentials, fetch = globalThis.fetch } = this.#options;
    if (ticket) return ticket(url);
    const node = new URL(url);
    if (!node.pathname.endsWith('/v1/subscribe')) node.pathname = '/';
    return (await call(fetch, node, '/v1/tickets', {}, credentials, { signal: AbortSignal.timeout(OPEN_MS) })).ticket;
  }

  /** `urls`: the nodes to try first; at once, unless the client was just redirected. */
  #retry(error, urls) {
    this.#drop();
    if (this.#over) return;
    const other = this.#readings.get(this.#urls[0]);
    this.#urls[0] = other ?? this.#urls[0];
    this.#secondReading = Boolean(other) && !this.#secondReading;
    if (this.#secondReading) {
      // the two readings count as one attempt
      this.#timer = setTimeout(() => this.connect());
      return;
    }
    const lost = new SluiceError('CONNECTION_LOST', `no connection to ${this.#urls[0]}`);
    if (this.#attempts >= (this.#options.retries ?? Infinity)) {
      this.#owner.failed(error ?? lost);
      return;
    }
    // the first failure is not reported, because the next attempt usually succeeds
    if (this.#attempts && !error && !urls) this.tell(lost);
    if (urls?.length) this.#urls = [...new Set([...urls, ...this.#urls])];
    else this.#urls.push(this.#urls.shift());
    const wait = urls?.length && !this.#attempts ? 0 : Math.min(10_000, 100 * 2 ** Math.min(this.#attempts, 10)) * (0.5 + Math.random() / 2);
    this.#attempts++;
    this.#timer = setTimeout(() => this.connect(), wait);
  }

  /** A connection that is silent for this long counts as lost. */
  #expectLife(ms = this.#options.silence ?? SILENCE_MS) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#retry(), ms);
  }

  #drop() {
    const socket = this.#socket;
    this.#socket = undefined;
    clearTimeout(this.#timer);
    if (socket && socket.readyState < 2) socket.close();
    this.#owner.dropped();
  }
}

/**
 * Appends records to a topic over HTTP: `await produce(url, 'orders', [{ key: 'a', value: 'b' }])`. Resolves to what the server answers, rejects with a
 * `SluiceError` if it refused.
 *
 * @param {string | URL} url
 * @param {string} topic
 * @param {object[]} records
 * @param {{ query?: object, headers?: object, credentials?: object, fetch?: typeof globalThis.fetch, signal?: AbortSignal }} [options]
 */
export async function produce(url, topic, records, { query = {}, headers = {}, credentials, fetch = globalThis.fetch, signal } = {}) {
  const path = `/v1/topics/${encodeURIComponent(topic)}/records`;
  return call(fetch, url, path, query, credentials, { headers: { 'content-type': 'application/json', ...headers }, body: JSON.stringify({ records }), signal });
}

/**
 * Where a named producer continues after a restart: `{ next, resend }`.
 *
 * @param {string | URL} url
 * @param {string} topic
 * @param {string} producer
 * @param {{ from?: number, headers?: object, credentials?: object, fetch?: typeof globalThis.fetch, signal?: AbortSignal }} [options]
 */
export async function position(url, topic, producer, { from = 0, headers, credentials, fetch = globalThis.fetch, signal } = {}) {
  const path = `/v1/topics/${encodeURIComponent(topic)}/producer`;
  return call(fetch, url, path, { name: producer, from }, credentials, { method: 'GET', headers, signal });
}

/** If the path of `url` is no prefix, the request goes to the root. */
async function call(fetch, url, path, query, credentials, request) {
  const target = new URL(address(url, 'http', path));
  for (const [name, value] of Object.entries(query)) target.searchParams.set(name, value);
  const headers = { ...request.headers };
  if (credentials) {
    const { user, password, token } = credentials;
    headers.authorization = token
      ? `Bearer ${typeof token === 'function' ? await token() : token}`
      : `Basic ${btoa(String.fromCharCode(...new TextEncoder().encode(`${user}:${password}`)))}`;
  }
  const response = await fetch(target, { method: 'POST', ...request, headers });
  const answer = await response.json().catch(() => ({}));
  if (response.ok) return answer;
  const code = answer.type?.split(':').pop().replaceAll('-', '_').toUpperCase() ?? `HTTP_${response.status}`;
  if (NO_ROUTE.has(code) && target.pathname !== path) return call(fetch, new URL('/' + target.search, target), path, query, credentials, request);
  throw new SluiceError(code, answer.detail ?? response.statusText);
}

function withTopics(options, usage) {
  const topics = options?.topics ?? [options?.topic];
  if (!topics[0]) throw new TypeError(`which topic? ${usage}`);
  return { ...options, topics };
}

/**
 * A number that would lose digits becomes a string, as in the rows of a query.
 *
 * @param {string} frame
 * @param {string[]} encodings
 */
function parse(frame, encodings) {
  const typed = encodings.includes('schema');
  if (!(typed || encodings.includes('json')) || !/[\d.]{16}/.test(frame)) return JSON.parse(frame);
  const digits = (/** @type {string} */ text) => text.replace(/e.*|\D/gi, '').match(/[1-9](.*[1-9])?/)?.[0];
  return JSON.parse(frame.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|(-?[\d.]{16,})(e[-+]?\d+)?/gi, (text, number, exponent) => {
    if (!number) return text;
    const value = Number(text);
    if (!exponent && !text.includes('.')) return Number.isSafeInteger(value) ? text : `"${text}"`;
    // Some programs write a double with more digits than it needs.
    const precisions = typed && !exponent ? [undefined] : [undefined, 16, 17, 18];
    return precisions.some((count) => digits(value.toPrecision(count)) === digits(text)) ? text : `"${text}"`;
  }));
}

function toRecord(topic, partition, { o, t, k, kx, ks, ke, v, vx, vs, ve, h }, { key, value }) {
  return {
    topic, partition, offset: o, timestamp: Number(t),
    key: kx !== undefined || key === 'base64' ? decode(kx ?? k) : k ?? null,
    value: vx !== undefined || value === 'base64' ? decode(vx ?? v) : v ?? null,
    headers: (h ?? []).map(([name, text, x]) => [name, x !== undefined || value === 'base64' ? decode(x ?? text) : text]),
    ...(key === 'schema' && { keySchema: ks, keyError: ke }),
    ...(value === 'schema' && { valueSchema: vs, valueError: ve }),
  };
}

/** `url` is a node or its WebSocket, and may have a prefix. */
function address(url, scheme, path = '') {
  const made = new URL(url, globalThis.location?.href);
  made.protocol = scheme + (/^(https|wss):$/.test(made.protocol) ? 's:' : ':');
  if (path) made.pathname = made.pathname.replace(/(\/v1\/(subscribe|produce))?\/*$/, '') + path;
  return made.href;
}

/**
 * A client must not leave TLS or its proxy.
 *
 * @param {string} current
 * @param {string} named
 */
function mayFollow(current, named) {
  return (named.startsWith('wss:') || !current.startsWith('wss:')) && named.endsWith(new URL(current).pathname);
}

function merge(into, positions) {
  for (const topic in positions) Object.assign(into[topic] ??= {}, positions[topic]);
}

/** Those of `positions` whose partitions `these` has too. */
function only(these, positions) {
  const kept = {};
  for (const topic in positions) {
    for (const partition in positions[topic]) {
      if (these[topic]?.[partition] !== undefined) merge(kept, { [topic]: { [partition]: positions[topic][partition] } });
    }
  }
  return kept;
}

function decode(base64) {
  return base64 == null ? null : Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));
}
