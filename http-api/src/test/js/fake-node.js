// SPDX-License-Identifier: Apache-2.0

export const NODE = 'http://127.0.0.1:1';

/** Sockets and a clock that the test drives. No request leaves the process. */
export class FakeNode {
  sockets = [];
  errors = [];
  #timers = new Set(); #now = 0;

  /** @param {import('node:test').TestContext} t */
  constructor(t) {
    t.mock.method(globalThis, 'setTimeout', (run, ms = 0, value) => {
      const timer = { at: this.#now + ms, run: () => run(value) };
      this.#timers.add(timer);
      return timer;
    });
    t.mock.method(globalThis, 'clearTimeout', (timer) => this.#timers.delete(timer));
    t.mock.method(Math, 'random', () => 0);
    const { sockets } = this;
    this.options = {
      topic: 'orders',
      onError: ({ code }) => this.errors.push(code),
      fetch: async () => problem(401, 'unauthorized'),
      WebSocket: class {
        readyState = 0; sent = [];
        constructor(url, protocols) { sockets.push(Object.assign(this, { url, protocols })); }
        send(text) { this.sent.push(JSON.parse(text)); }
        close() { this.readyState = 3; }
      },
    };
  }

  get socket() {
    return this.sockets.at(-1);
  }

  get timers() {
    return this.#timers.size;
  }

  /** Advances the clock, and runs all that is due. */
  async pass(ms = 1) {
    await new Promise(setImmediate);
    this.#now += ms;
    for (const timer of [...this.#timers]) if (timer.at <= this.#now && this.#timers.delete(timer)) timer.run();
    await new Promise(setImmediate);
  }

  /** Opens the client's next connection, and confirms its subscription. */
  async accept(id = 'first') {
    await this.pass();
    if (this.socket.readyState) await this.pass(10_000);
    this.socket.readyState = 1;
    this.socket.onopen();
    this.send('subscribed', { positions: { orders: { 0: 0 } }, ids: { orders: id } });
  }

  /** @param {string} type */
  send(type, members = {}) {
    this.socket.onmessage({ data: JSON.stringify({ type, id: 's', positions: {}, ...members }) });
  }

  /** @param {Record<string, any>[]} records each costs one byte */
  records(records, partition = 0) {
    this.send('records', { topic: 'orders', partition, next: records.at(-1).o + 1, bytes: records.length, records });
  }

  cut() {
    this.socket.onclose({ code: 1006 });
  }
}

/**
 * @param {number} status
 * @param {string} type
 */
export function problem(status, type) {
  return Response.json({ type: `urn:sluice:problem:${type}`, detail: type }, { status });
}
