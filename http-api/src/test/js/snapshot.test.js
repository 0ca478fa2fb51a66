// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { subscribe, table } from '../../main/js/index.js';
import { FakeNode, NODE } from './fake-node.js';

/** A topic that changes, is replaced and loses its reader at random. Each value is unique. */
class ChangingTopic {
  #node; #seed; #latest = new Map(); #unsent = []; #offset = 0; #id = 0; #credit = { records: 0, bytes: 0 };
  /** Every state that the topic has had. */
  history = new Set([text(new Map())]);

  constructor(node, seed) {
    this.#node = node;
    this.#seed = seed;
  }

  random(bound) {
    this.#seed = this.#seed * 48271 % 2147483647;
    return this.#seed % bound;
  }

  get state() {
    return text(new Map([...this.#latest].map(([key, { v }]) => [key, v])));
  }

  #change() {
    const [k, o] = [String(this.random(8)), this.#offset++];
    const record = this.random(3) ? { o, k, t: 1, v: `${this.#id}.${o}` } : { o, k, v: null, removed: true };
    this.#latest.delete(k);
    if (!record.removed) this.#latest.set(k, record);
    this.#unsent.push(record);
    this.history.add(this.state);
  }

  async connect() {
    if (!this.random(4)) [this.#id, this.#offset, this.#latest] = [this.#id + 1, 0, new Map()];
    for (let left = this.random(8); left; left--) this.#change();
    await this.#node.accept(`id-${this.#id}`);
    assert.equal(this.#node.socket.sent[0].from, 'snapshot');
    this.#credit = { records: 0, bytes: 0 };
    this.#unsent = [...this.#latest.values(), 'caught_up'];
  }

  async step() {
    const choice = this.random(30);
    if (choice > 7) return this.serve();
    if (choice > 2) return this.#change();
    if (choice === 2) this.#node.cut();
    else this.#node.send('error', { code: ['SNAPSHOT_EXPIRED', 'GRANT_CHANGED'][choice], fatal: true });
    return this.connect();
  }

  async serve() {
    for (const frame of this.#node.socket.sent.splice(0)) {
      for (const kind in this.#credit) this.#credit[kind] += (frame.credit ?? frame)[kind];
    }
    const [next] = this.#unsent;
    if (next === 'caught_up') this.#node.send(this.#unsent.shift());
    else if (next && this.#credit.records > 0 && this.#credit.bytes > 0) {
      for (const kind in this.#credit) this.#credit[kind]--;
      this.#node.records([this.#unsent.shift()], (Number(next.k) + this.#id) % 3);
    }
    await this.#node.pass();
  }

  async run() {
    await this.connect();
    for (let i = 0; i < 120; i++) await this.step();
    for (let i = 0; i < 120; i++) await this.serve();
  }
}

/** @param {ReadonlyMap<string, unknown>} rows */
function text(rows) {
  return JSON.stringify([...rows].sort());
}

test('across reconnects, a fold of the stream equals the topic and no record comes twice', async (t) => {
  const node = new FakeNode(t);
  for (let seed = 1; seed <= 30; seed++) {
    const [topic, fold, values] = [new ChangingTopic(node, seed), new Map(), new Set()];
    const records = subscribe(NODE, {
      ...node.options,
      from: 'snapshot',
      window: { records: 1 + topic.random(5), bytes: 1 + topic.random(5) },
      onCaughtUp: () => assert.ok(topic.history.has(text(fold)), `seed ${seed}`),
    });
    const read = async () => {
      for await (const { key, value, removed } of records) {
        for (let turns = topic.random(5); turns; turns--) await new Promise(setImmediate);
        assert.ok(removed ? fold.delete(key) : !values.has(value), `seed ${seed}`);
        if (!removed) fold.set(key, value);
        values.add(value);
      }
    };

    await Promise.all([read(), topic.run().then(() => records.close())]);

    assert.equal(text(fold), topic.state, `seed ${seed}`);
  }
});

test('across reconnects, a table shows only states that the topic has had, and ends with the last', async (t) => {
  const node = new FakeNode(t);
  for (let seed = 1; seed <= 30; seed++) {
    const [topic, orders, shown] = [new ChangingTopic(node, seed), table(NODE, node.options), []];
    orders.subscribe(() => shown.push(text(orders.getSnapshot().rows)));

    await topic.run();

    assert.deepEqual(shown.filter((rows) => !topic.history.has(rows)), [], `seed ${seed}`);
    assert.equal(shown.at(-1), topic.state, `seed ${seed}`);
    orders.close();
  }
  assert.ok(!node.errors.includes('DUPLICATE_KEY'));
});

test('snapshots that fail before they are complete use up the retries', async (t) => {
  const node = new FakeNode(t);
  const records = subscribe(NODE, { ...node.options, from: 'snapshot', retries: 1 });

  for (let i = 0; i < 2; i++) {
    await node.accept();
    node.send('error', { code: 'SNAPSHOT_EXPIRED', fatal: true });
  }

  await assert.rejects(records.next(), { code: 'SNAPSHOT_EXPIRED' });
});

test('the options conflate and onCaughtUp reach the node', async (t) => {
  const node = new FakeNode(t);

  for (const options of [{ conflate: false }, { conflate: true, onCaughtUp() {} }]) {
    subscribe(NODE, { ...node.options, ...options });
    await node.accept();
  }

  assert.deepEqual(node.sockets.map(({ sent: [first] }) => [first.conflate, first.caught_up]),
    [[false, false], [true, true]]);
});

test('a table is connected only while it has listeners, and StrictMode costs no connection', async (t) => {
  const node = new FakeNode(t);
  const { subscribe, getSnapshot, getServerSnapshot } = table(NODE, node.options);
  await node.pass();
  assert.equal(node.sockets.length, 0);

  subscribe(() => assert.fail('was removed'))();
  const unsubscribe = subscribe(() => {});
  await node.accept();
  assert.equal(getSnapshot(), getServerSnapshot());
  node.records([{ o: 0, k: 'a', v: 'pen' }]);
  node.send('caught_up');
  unsubscribe();
  await node.pass();
  assert.deepEqual(node.sockets.map(({ readyState }) => readyState), [3]);
  assert.deepEqual(getSnapshot(), { rows: new Map([['a', 'pen']]), status: 'reconnecting' });

  subscribe(() => {});
  await node.accept();
  node.send('caught_up');
  await node.pass();
  assert.deepEqual(getSnapshot(), { rows: new Map(), status: 'live' });
});

/** A live table with these records, and the states that it has published. */
async function loaded(node, records, options = {}) {
  const [orders, states] = [table(NODE, { ...node.options, ...options }), []];
  orders.subscribe(() => states.push(orders.getSnapshot()));
  await node.accept();
  node.records(records);
  node.send('caught_up');
  await node.pass();
  return states;
}

test('a table keeps its map while only its status changes', async (t) => {
  const [node, records] = [new FakeNode(t), [{ o: 0, k: 'a', v: 'pen' }]];
  const states = await loaded(node, records);

  node.cut();
  await node.accept();
  node.records(records);
  node.send('caught_up');
  await node.pass();
  node.send('error', { code: 'FORBIDDEN', fatal: true });
  await node.pass();

  assert.deepEqual(states.map(({ status }) => status), ['live', 'reconnecting', 'live', 'failed']);
  assert.equal(new Set(states.map(({ rows }) => rows)).size, 1);
  assert.equal(states.at(-1).error.code, 'FORBIDDEN');
});

test('a large table makes one copy for many changes, and leaves the old map alone', async (t) => {
  const node = new FakeNode(t);
  const states = await loaded(node, Array.from({ length: 5000 }, (_, o) => ({ o, k: `k${o}`, v: 'old' })));

  for (let i = 0; i < 10; i++) {
    node.records([{ o: 5000 + i, k: `k${i}`, v: 'new' }]);
    await node.pass();
  }

  assert.deepEqual(states.map(({ rows }) => rows.get('k9')), ['old', 'new']);
});

test('JSON and bytes work as keys, and a JSON null is a value', async (t) => {
  const keys = [{ k: { id: 1 } }, { k: 7 }, { k: '7' }, { kx: '/w==' }];
  const records = [...keys, ...keys].map((key, o) => ({ o, ...key, v: o < 7 ? o : null }));

  const [{ rows }] = await loaded(new FakeNode(t), records, { key: 'json', value: 'json' });

  assert.deepEqual([...rows], [['{"id":1}', 4], [7, 5], ['7', 6], ['/w==', null]]);
});

test('of a key in two partitions the newest record is shown, with one warning', async (t) => {
  const node = new FakeNode(t);
  const states = await loaded(node, [{ o: 0, k: 'a', t: 5, v: 'newer' }, { o: 1, k: 'b', t: 5, v: 'older' }]);

  node.records([{ o: 0, k: 'a', t: 1, v: 'older' }, { o: 1, k: 'b', t: 9, v: 'newer' }], 1);
  await node.pass();
  node.records([{ o: 2, k: 'a', v: null, removed: true }]);
  await node.pass();

  assert.deepEqual(states.slice(1).map(({ rows }) => [...rows.values()]), [['newer', 'newer'], ['older', 'newer']]);
  assert.deepEqual(node.errors, ['DUPLICATE_KEY']);
});
