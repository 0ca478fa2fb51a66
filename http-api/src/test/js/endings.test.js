// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { getEventListeners } from 'node:events';
import { test } from 'node:test';
import { query, queue, subscribe, table } from '../../main/js/index.js';
import { FakeNode, NODE } from './fake-node.js';

const DONE = { value: undefined, done: true };
const RECORDS = [0, 1, 2].map((o) => ({ o, k: `key ${o}`, v: 'value', t: 1, n: 1 }));

/** Each reader with the frames that give it three elements. */
const READERS = {
  subscribe: {
    open: (options) => subscribe(NODE, options),
    fill(node) {
      node.records(RECORDS);
      node.send('caught_up');
    },
  },
  queue: {
    open: (options) => queue(NODE, { ...options, group: 'workers', window: { records: 3 } }),
    fill: (node) => node.send('records', { topic: 'orders', partition: 0, lock: 30_000, records: RECORDS }),
  },
  query: {
    open: (options) => query(NODE, 'SELECT', {}, options),
    fill(node) {
      node.send('columns', { columns: [{ name: 'o' }], run: 'run', position: 0 });
      node.send('rows', { rows: RECORDS.map(({ o }) => ({ values: [o] })), position: 3, bytes: 3 });
    },
  },
};

const BY_PROGRAM = {
  close: ({ reader }) => reader.close(),
  abort: ({ controller }) => controller.abort(),
};
const BY_NODE = { error: 'TOPIC_DELETED', revocation: 'FORBIDDEN' };

/** A reader whose callbacks are noted in `calls`. */
function start(t, open, options) {
  const [node, controller, calls] = [new FakeNode(t), new AbortController(), []];
  const callbacks = ['onCaughtUp', 'onError', 'onGap'].map((name) => [name, () => calls.push(name)]);
  const reader = open({ ...node.options, ...Object.fromEntries(callbacks), signal: controller.signal, ...options });
  return { node, controller, calls, reader };
}

/** A reader that has taken one element, and has two in its buffer. */
async function reading(t, { open, fill }) {
  const run = start(t, open);
  await run.node.accept();
  fill(run.node);
  assert.equal((await run.reader.next()).done, false);
  return run;
}

async function assertFreed({ node, controller, calls }) {
  await new Promise(setImmediate);
  assert.deepEqual(calls, []);
  assert.deepEqual(node.sockets.filter(({ readyState }) => readyState !== 3), []);
  assert.equal(node.timers, 0);
  assert.deepEqual(getEventListeners(controller.signal, 'abort'), []);
}

for (const [name, kind] of Object.entries(READERS)) {
  for (const [ending, end] of Object.entries(BY_PROGRAM)) {
    test(`${name}: ${ending} discards the buffer`, async (t) => {
      const run = await reading(t, kind);

      end(run);
      kind.fill(run.node);

      assert.deepEqual(await run.reader.next(), DONE);
      await assertFreed(run);
    });

    test(`${name}: ${ending} discards an error that the loop has not reached`, async (t) => {
      const run = await reading(t, kind);
      run.node.send('error', { code: 'FORBIDDEN', fatal: true });

      end(run);

      assert.deepEqual(await run.reader.next(), DONE);
      await assertFreed(run);
    });

    test(`${name}: ${ending} ends the wait for a grant`, async (t) => {
      const run = start(t, kind.open, { grant: () => new Promise(() => {}) });
      const next = run.reader.next();

      end(run);

      assert.deepEqual(await next, DONE);
      await assertFreed(run);
    });
  }

  for (const [ending, code] of Object.entries(BY_NODE)) {
    test(`${name}: nothing follows the ${ending}`, async (t) => {
      const run = await reading(t, kind);

      run.node.send('error', { code, fatal: true });
      kind.fill(run.node);

      await assertFreed(run);
      let taken = 0;
      await assert.rejects(async () => { while (!(await run.reader.next()).done) taken++; }, { code });
      // The node has released a queue's jobs, so another worker may have them.
      assert.equal(taken, name === 'queue' ? 0 : 2);
      assert.deepEqual(await run.reader.next(), DONE);
    });
  }

  test(`${name}: closing in onError leaves no retry`, async (t) => {
    const run = start(t, kind.open, { onError: () => run.reader.close() });

    for (let attempt = 0; attempt < 2; attempt++) {
      await run.node.pass(1000);
      run.node.cut();
    }

    await assertFreed(run);
  });
}

for (const ending of [...Object.keys(BY_PROGRAM), ...Object.keys(BY_NODE)]) {
  const code = BY_NODE[ending] ?? 'CLOSED';
  const end = BY_PROGRAM[ending] ?? (({ node }) => node.send('error', { code, fatal: true }));

  test(`table: no row changes after the ${ending}`, async (t) => {
    const run = start(t, (options) => table(NODE, options), { onCaughtUp: undefined });
    run.reader.subscribe(() => {});
    await run.node.accept();
    run.node.send('caught_up');
    await run.node.pass();
    run.node.records(RECORDS);

    end(run);
    run.node.records([{ o: 3, k: 'late', v: 'value', t: 1 }]);

    await assertFreed(run);
    const { status, error, rows } = run.reader.getSnapshot();
    assert.deepEqual([status, error.code], ['failed', code]);
    // The table had taken the first record at once. An error comes behind the other two.
    assert.equal(rows.size, { close: 0, abort: 1 }[ending] ?? 3);
  });
}

test("commit: 'auto' does not commit the record at which the loop throws", async (t) => {
  const { node, reader } = start(t, READERS.subscribe.open, { from: { group: 'readers', commit: 'auto' } });
  await node.accept();
  node.records(RECORDS);

  await assert.rejects(async () => {
    for await (const { offset } of reader) assert.equal(offset, 0);
  });

  assert.equal(node.socket.sent.filter(({ type }) => type === 'commit').at(-1).positions.orders[0], 1);
});

test("commit: 'auto' commits only the records that the loop has taken", async (t) => {
  const { node, reader } = start(t, READERS.subscribe.open, { from: { group: 'readers', commit: 'auto' } });
  await node.accept();
  node.records(RECORDS);
  const committed = () => node.socket.sent.filter(({ type }) => type === 'commit').at(-1).positions.orders[0];
  await reader.next();
  node.send('committed');
  await reader.next();
  assert.equal(committed(), 1);

  reader.close();

  assert.equal(node.socket.sent[0].from.commit, 'client');
  assert.equal(committed(), 2);
});
