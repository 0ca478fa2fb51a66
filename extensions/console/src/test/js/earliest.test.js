// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Earliest } from '../../main/resources/io/sluice/console/console/earliest.js';

/** @param {Earliest} page @param {number} partition @param {number[]} times */
function read(page, partition, times) {
  times.forEach((timestamp, offset) =>
    page.add(/** @type {any} */ ({ partition, offset, timestamp, key: null, value: new Uint8Array(10) })));
}

/** @param {Earliest} page */
const times = (page) => page.records.map(({ timestamp }) => timestamp);

test('a partition that is read last still has its first records on the page', () => {
  const page = new Earliest(3, 1000);
  read(page, 0, [2, 4, 6, 8, 10, 12, 14, 16]);
  assert.deepEqual(page.undecided([0, 1]), [1]);

  read(page, 1, [1, 5]);

  assert.deepEqual(times(page), [1, 2, 4]);
  assert.deepEqual(page.undecided([0, 1]), []);
  assert.deepEqual(page.cuts, { 0: 2, 1: 1 });
});

test('a record with an older timestamp does not pass the one before it, or the next page would skip that', () => {
  const page = new Earliest(2, 1000);
  read(page, 0, [9, 1]);
  read(page, 1, [3, 4]);

  assert.deepEqual(times(page), [3, 4]);
  assert.deepEqual(page.cuts, { 0: 0 });
});

test('large records make a shorter page', () => {
  const page = new Earliest(5, 25);
  read(page, 0, [1, 2, 3]);

  assert.deepEqual(times(page), [1, 2]);
});
