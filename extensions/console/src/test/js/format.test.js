// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bytes, count, rate, seconds, short } from '../../main/resources/io/sluice/console/console/format.js';

test('numbers', () => {
  assert.equal(count(1234567), '1,234,567');
  assert.equal(count(null), '–');
  assert.equal(short(999), '999');
  assert.equal(short(12_345), '12.3k');
  assert.equal(short(1_500_000), '1.5M');
  assert.equal(rate(0.25), '0.3/s');
});

test('sizes', () => {
  assert.equal(bytes(1023), '1023 B');
  assert.equal(bytes(1_043_000), '1.0 MiB');
  assert.equal(bytes(5 * 2 ** 30), '5.0 GiB');
});

test('durations', () => {
  assert.equal(seconds(3.21), '3.2 s');
  assert.equal(seconds(600), '10 min');
  assert.equal(seconds(5_400), '1.5 h');
});
