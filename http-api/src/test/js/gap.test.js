// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { subscribe } from '../../main/js/index.js';
import { FakeNode, NODE } from './fake-node.js';

/** A subscription that has got the offsets 0 and 5, with a gap between them. */
async function overtaken(t, reason, options) {
  const node = new FakeNode(t);
  const records = subscribe(NODE, { ...node.options, ...options });
  await node.accept();
  node.records([{ o: 0, v: 'before' }]);
  node.send('gap', { topic: 'orders', partition: 0, from: 1, to: 5, reason });
  node.records([{ o: 5, v: 'after' }]);
  assert.equal((await records.next()).value.offset, 0);
  return records;
}

test('deleted records end a subscription without onGap, after the records before them', async (t) => {
  const records = await overtaken(t, 'deleted');

  await assert.rejects(records.next(), { code: 'RECORDS_DELETED', message: /offsets 1 to 4 of orders-0/ });
  assert.deepEqual(records.positions, { orders: { 0: 1 } });
  assert.equal((await records.next()).done, true);
});

test('a subscription with onGap goes on', async (t) => {
  const gaps = [];
  const records = await overtaken(t, 'deleted', { onGap: ({ from, to }) => gaps.push([from, to]) });

  assert.equal((await records.next()).value.offset, 5);
  assert.deepEqual(gaps, [[1, 5]]);
});

test('records that the chosen policy has dropped are no error', async (t) => {
  const records = await overtaken(t, 'dropped');

  assert.equal((await records.next()).value.offset, 5);
});
