// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { damageOf, findings, lastCheck, redundancy } from '../../main/resources/io/sluice/console/console/findings.js';

/** The findings for a healthy cluster of one node, but for these answers. @param {any} facts */
const found = (facts) => findings({ cluster: { controller: 1 }, nodes: [{ node: 1, live: true }], ...facts })
  .map(({ level, title }) => `${level} ${title}`);

/** @param {number[]} free bytes, every half hour @param {number} [uploaded] */
const disk = (free, uploaded) => ({
  details: [{ node: 1, disk: { free: free.at(-1), total: 1_024, uploaded } }],
  history: { times: [0, 1_800_000, 3_600_000], diskFree: { 1: free } },
});
const FILLS = 'warn The disk of node 1 will be full in about 3.0 h: 600 B of 1.0 KiB are free';

test('a healthy cluster has no finding', () => {
  assert.deepEqual(found({}), []);
});

test('a cluster without a controller', () => {
  assert.deepEqual(found({ cluster: { controller: null } }), ['bad The cluster has no controller']);
});

test('partitions that may have lost records', () => {
  const totals = { troubled: [], possibleLoss: 1, possibleLossPartitions: [{ topic: 'orders', partition: 0 }] };
  assert.deepEqual(found({ totals }), ['bad 1 partition may have lost records']);
});

test('what the nodes have to say', () => {
  const notices = [{ severe: false, topic: 'orders', text: 'a group has missed records', advice: '' },
    { severe: true, topic: '', text: 'scheduled backups fail', advice: '' }];
  assert.deepEqual(found({ totals: { troubled: [], notices } }),
    ['bad Scheduled backups fail', 'warn A group has missed records']);
});

test('a reader that holds expired records back', () => {
  const totals = { troubled: [], holdups: [{ reader: 'the queue "billing"', topic: 'orders', records: 3 }] };
  assert.deepEqual(found({ totals }), ['warn Retention waits for the queue "billing", which needs 3 expired records']);
});

test('a disk that is full', () => {
  const details = [{ node: 1, diskFull: true, disk: { free: 50, total: 1024 } }];
  assert.deepEqual(found({ details }), ['bad The disk of node 1 is full, and its replicas have stopped copying']);
});

test('a disk that is nearly full', () => {
  const details = [{ node: 1, disk: { free: 50, total: 1_024 } }];
  assert.deepEqual(found({ details }), ['warn The disk of node 1 is nearly full: 50 B of 1.0 KiB are free']);
});

test('only steady growth predicts a full disk', () => {
  assert.deepEqual(found(disk([800, 700, 600])), [FILLS]);
  assert.deepEqual(found(disk([800, 800, 600])), []);
});

test('uploaded bytes do not count as growth', () => {
  assert.deepEqual(found(disk([800, 700, 600], 190)), []);
  assert.deepEqual(found(disk([800, 700, 600], 10)), [FILLS]);
});

test('a failing object store', () => {
  const details = [{ node: 1, disk: { storeFailing: false } }, { node: 2, disk: { storeFailing: true } }];
  assert.deepEqual(found({ details }), ["bad Node 2 can't use the object store"]);
});

test('a failed query is trouble, and a paused one is not', () => {
  const queries = [{ id: 'A', state: 'failed' }, { id: 'B', state: 'paused' }];
  assert.deepEqual(found({ queries: { queries } }), ['bad 1 SQL query has failed']);
});

test('a query that waits', () => {
  const queries = [{ id: 'A', state: 'running', reason: 'It waits' }, { id: 'B', state: 'running' }];
  assert.deepEqual(found({ queries: { queries } }), ['warn 1 SQL query does not advance']);
});

test('hanging and old transactions', () => {
  const transactions = {
    time: 400_000,
    total: 2,
    transactions: [{ transactionalId: 'old', started: 0 }, { transactionalId: 'new', started: 399_000 }],
    hanging: [{ topic: 't', partition: 0 }],
  };
  assert.deepEqual(found({ transactions }), [
    'bad 1 transaction hangs',
    'warn 1 transaction has been open for more than 5 min',
  ]);
});

test('a node that has not reported', () => {
  const late = { total: 0, groups: [], missing: [1] };
  assert.deepEqual(found({ late }), ['warn Node 1 has not reported its figures']);
});

test('a running connector is a finding if it refuses records, or if its slot is in trouble', () => {
  const connectors = [
    { name: 'fine', refused: 0, dropped: 0, slot: { state: 'ok', retainedBytes: 1 }, warnings: [] },
    { name: 'copy', refused: 2, dropped: 1, faults: 1, warnings: ['a column differs'] },
    { name: 'shop', direction: 'source', warnings: ['may differ'], slot: { state: 'behind', retainedBytes: 1_024 } },
    { name: 'harm', direction: 'source', faults: 1, warnings: ['refuses updates', 'may differ'] },
    { name: 'east.records', mirror: 'east', faults: 1, warnings: ['orders was created again'] },
    { name: 'old', slot: { state: 'lost', retainedBytes: 0 } },
  ];
  assert.deepEqual(found({ connectors: { connectors, warnings: [] } }), [
    'bad The replication slot of shop holds back 1.0 KiB',
    'bad The mirror east has a damaged copy',
    'bad The replication slot of old is lost',
    'warn copy has refused 2 records',
    'warn copy has dropped 1 record',
    'warn copy has 1 fault',
    'warn harm has 1 fault',
  ]);
});

/** @param {any} report */
const scrub = (report) =>
  ({ time: 1e8, missing: [], nodes: [{ node: 1, check: {}, damage: [], resolved: [], unchecked: [], ...report }] });

test('damage is trouble unless it is being repaired', () => {
  const damage = ['repairing', 'waiting', 'no-good-copy'].map((state) => ({ topic: null, state }));
  assert.deepEqual(found({ scrub: scrub({ damage }) }), [
    'bad 1 damaged range has no good copy',
    'bad 1 damaged range waits for a good copy',
    'warn 1 damaged range is being repaired',
  ]);
});

test('a repair is shown for a day', () => {
  const resolved = [0, 99_000_000].map((time) => ({ state: 'repaired', time }));
  assert.deepEqual(found({ scrub: scrub({ resolved }) }), ['warn Node 1 has repaired 1 damaged range']);
});

test('the age of the last complete check', () => {
  const check = { completed: 1, ageSeconds: 7_200, overdue: true };
  assert.deepEqual(found({ scrub: scrub({ check }) }), ['warn Node 1 has not checked all its logs for 2.0 h']);
  assert.equal(lastCheck(scrub({ check })), '; the last check of all logs ended 2.0 h ago');
  assert.equal(lastCheck(scrub({})), '');
});

test('a running node that reports nothing about its logs', () => {
  assert.deepEqual(found({ scrub: { nodes: [], missing: [1] } }), ['warn The logs of node 1 could not be checked']);
});

test('notes say what would not survive the loss of a node', () => {
  const notes = (voters = [1], singleReplicaTopics = 0, live = [true, true, true, true]) =>
    redundancy({ voters, singleReplicaTopics }, live.map((each, i) => ({ node: i + 1, live: each }))).join('|');

  assert.equal(notes([1, 2, 3]), '');
  assert.equal(notes(null), '');
  assert.match(notes([1], 5, [true]), /^One node has no redundancy[^|]*$/);
  assert.match(notes([4], 2), /voter 4 is lost.*voters 4,1,2\.\|2 topics have one replica.*cluster status/);
  assert.match(notes([1, 2, 3], 2, [true, true, true]), /^2 topics have one replica.*--all --replicas 3/);
  assert.match(notes([1, 2], 0, [true, true]), /voter 1 or 2 is lost. Run three nodes/);
  assert.match(notes([1, 2, 3], 0, [true, false, true]), /voter 1 or 3 is lost. Start the others/);
  const three = [1, 2, 3].map((node) => ({ node, live: true }));
  assert.match(redundancy({ voters: [1, 2, 3], topicsNeedingAllReplicas: 2 }, three)[0], /^Writes to 2 topics stop/);
});

test('a topic names its own damaged ranges', () => {
  const damage = ['orders', 'other'].map((topic) => ({ topic, partition: 1, firstOffset: 5, lastOffset: 9 }));
  const scrub = { nodes: [{ node: 2, damage }] };

  assert.equal(damageOf(scrub, 'orders'), 'Damaged: partition 1 on node 2, offsets 5-9.');
  assert.equal(damageOf(scrub, 'intact'), '');
});

test('a finding that names only some topics or readers counts the others', () => {
  const troubled = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
  const totals = {
    troubled, leaderlessTopics: 0, underReplicated: 7,
    possibleLoss: 9, possibleLossPartitions: troubled.map((topic) => ({ topic, partition: 0 })),
    holdups: troubled.map((topic) => ({ reader: 'the group "g"', topic, records: 1 })),
  };
  const damage = troubled.map((topic) => ({ topic, state: 'no-good-copy' }));
  const scrub = { missing: [], nodes: [{ node: 1, damage, resolved: [], unchecked: [], check: {} }] };

  const all = findings({ cluster: { controller: 1 }, nodes: [], totals, scrub });

  assert.deepEqual(all.slice(0, 3).map(({ links }) => links.at(-1).text), ['and 4 more', 'and 2 more', 'and 2 more']);
  assert.equal(all.at(-1).title, 'Retention waits for 2 more readers');
});
