// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deletions } from '../../main/resources/io/sluice/console/console/retention.js';

const KEPT = { 'retention.ms': '-1', 'retention.bytes': '-1', 'cleanup.policy': 'delete' };
const TOPIC = { records: 5, partitions: [{ bytes: 100 }, { bytes: 2000 }] };
const OLD = '3 records older than the retention will be deleted.';
const LARGE = '1 partition above 1.0 KiB will lose the oldest records.';

/** Three records of the topic are a month old. */
const change = (key, value, before = {}, topic = TOPIC, olderThan = async (ms) => (ms < 2.6e9 ? 3 : 0)) =>
  deletions({ ...KEPT, ...before }, key, value, topic, olderThan);

test('a time deletes the records that are older', async () => {
  assert.deepEqual(await change('retention.ms', '7'), [OLD]);
  assert.deepEqual(await change('retention.ms', null), [OLD]);
  assert.deepEqual(await change('retention.ms', '9000000000'), []);
  assert.deepEqual(await change('retention.ms', '-1'), []);
  assert.deepEqual(await change('retention.ms', '7', { 'cleanup.policy': 'compact' }), []);
});

test('records that the user may not count are no reason to skip the question', async () => {
  assert.match((await change('retention.ms', '7', {}, TOPIC, async () => null))[0], /^All records that are older/);
});

test('a size deletes from larger partitions, with what they have uploaded', async () => {
  assert.deepEqual(await change('retention.bytes', '1024'), [LARGE]);
  assert.deepEqual(await change('retention.bytes', '4096'), []);
  const tiered = { records: 5, partitions: [{ bytes: 100, tier: { bytes: 2000, pendingBytes: 0 } }] };
  assert.deepEqual(await change('retention.bytes', '1024', {}, tiered), [LARGE]);
});

test('a new policy puts the limits into effect, or begins to compact', async () => {
  const compacted = { 'cleanup.policy': 'compact', 'retention.ms': '7', 'retention.bytes': '1024' };
  assert.deepEqual(await change('cleanup.policy', null, compacted), [OLD, LARGE]);
  assert.match((await change('cleanup.policy', 'compact')).join(), /^Compaction will delete/);
});

test('an empty topic and other settings lose nothing', async () => {
  assert.deepEqual(await change('cleanup.policy', 'compact', {}, { records: 0, partitions: [] }), []);
  assert.deepEqual(await change('segment.ms', '7', { 'retention.ms': '7' }), []);
});
