// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { position, produce, query, subscribe } from '../../main/js/index.js';
import { FakeNode, NODE, problem } from './fake-node.js';

/** A grant function with these outcomes in turn. A number stands for a grant. */
function grants(...outcomes) {
  return async () => {
    const outcome = outcomes.shift();
    if (outcome instanceof Error) throw outcome;
    return typeof outcome === 'number' ? `sluice-grant.${outcome}` : outcome;
  };
}

test('a function that throws, hangs or returns no grant is reported and called again', async (t) => {
  const node = new FakeNode(t);

  subscribe(NODE, { ...node.options, grant: grants(new Error('down'), new Promise(() => {}), undefined, '<p>', 1) });
  for (let i = 0; i < 9 && !node.socket; i++) await node.pass(10_000);

  assert.deepEqual(node.errors, Array(4).fill('NO_GRANT'));
  assert.equal(node.socket.url, 'ws://127.0.0.1:1/v1/subscribe');
  assert.deepEqual(node.socket.protocols, ['sluice.v1.json', 'sluice.ticket.sluice-grant.1']);
});

test('a query has no text, and renews its grant on the same socket until the function returns null', async (t) => {
  const node = new FakeNode(t);
  const rows = query(NODE, { ...node.options, grant: grants(1, new Error('down'), 2, null) });
  await node.accept();

  for (let i = 0; i < 3; i++) {
    node.send('expiring', { in: 1000 });
    await node.pass();
  }

  await assert.rejects(rows.next(), { code: 'UNAUTHORIZED' });
  assert.deepEqual(Object.keys(node.socket.sent[0]), ['type', 'id', 'credit']);
  assert.deepEqual(node.socket.sent.slice(1), [{ type: 'authenticate', ticket: 'sluice-grant.2' }]);
  assert.deepEqual(node.errors, ['NO_GRANT']);
});

test('after a grant has expired, a new connection continues at the next record', async (t) => {
  const node = new FakeNode(t);
  subscribe(NODE, { ...node.options, grant: grants(1, new Error('down'), 2) });
  await node.accept();
  node.records([{ o: 4 }]);

  node.send('expiring', { in: 0 });
  await node.accept();

  assert.deepEqual(node.sockets[1].sent[0].from.offsets, { orders: { 0: 5 } });
});

test('three refused grants in a row end a subscription', async (t) => {
  const node = new FakeNode(t);
  const records = subscribe(NODE, { ...node.options, grant: grants(1, 2, 3, 4) });

  for (let i = 0; i < 3; i++) {
    await node.pass(1000);
    node.cut();
  }

  await assert.rejects(records.next(), { code: 'UNAUTHORIZED' });
  assert.equal(node.sockets.length, 3);
});

test('each request fetches a grant, and another after a 401', async () => {
  const [used, statuses] = [[], [200, 200, 401, 200, 403, 401, 401, 401]];
  const types = { 401: 'unauthorized', 403: 'forbidden' };
  const options = {
    grant: grants(1, 2, 3, new Error('down'), 4, 5, 6, 7, 8, 9),
    async fetch(url, request) {
      assert.doesNotMatch(String(url), /grant/);
      used.push(request.headers.authorization.replace('Bearer sluice-grant.', ''));
      const status = statuses.shift();
      return status === 200 ? Response.json({ results: [], next: 0 }) : problem(status, types[status]);
    },
  };

  await Promise.all([produce(NODE, 'carts', [], options), position(NODE, 'carts', 'till', options)]);
  await produce(NODE, 'carts', [], options);
  await assert.rejects(produce(NODE, 'carts', [], options), { code: 'FORBIDDEN' });
  await assert.rejects(produce(NODE, 'carts', [], options), { code: 'UNAUTHORIZED' });

  assert.equal(used.join(' '), '1 2 3 4 5 6 7 8');
});
