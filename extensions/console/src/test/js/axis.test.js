// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { axis, RATE, RECORDS, SIZE, TIME } from '../../main/resources/io/sluice/console/console/axis.js';

/** @param {any} scale @param {...(number | null)} values */
const lines = (scale, ...values) => axis(values, scale).lines.map((line) => line.text).join(' ');

test('an axis has few, round and different numbers', () => {
  assert.equal(lines(SIZE, 442_368, 442_368), '256 KiB 384 KiB 512 KiB');
  assert.equal(lines(SIZE, 0, 1.2 * 2 ** 20), '0 B 1 MiB 2 MiB');
  assert.equal(lines(RATE, 3, 35), '0/s 20/s 40/s');
  assert.equal(lines(RECORDS, 1), '0 1');
  assert.equal(lines(TIME, 100), '0 min 1 min 2 min');
  assert.equal(lines(TIME, 45), '0 s 30 s 60 s');
});

test('an empty plot has one line', () => {
  assert.equal(lines(SIZE, 0, 0), '0 B');
  assert.equal(lines(SIZE, null), '0 B');
});
