// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { holes } from '../../main/resources/io/sluice/console/console/unread.js';

/** @type {any[]} */
const SHOWN = [[0, 1], [1, 2], [0, 3], [1, 9]]
  .map(([partition, second]) => ({ partition, timestamp: new Date(2020, 0, 1, 0, 0, second).getTime() }));
const note = (/** @type {number[]} */ unfinished) => holes(SHOWN, unfinished)?.split(': ')[0];

test('a page is complete up to the earliest time that an unfinished partition has reached', () => {
  assert.equal(note([0, 1]), 'This page is complete only up to 2020-01-01 00:00:03.000');
  assert.equal(note([1, 2]), 'This page may be incomplete');
  assert.equal(note([1]), undefined);
  assert.equal(note([]), undefined);
});
