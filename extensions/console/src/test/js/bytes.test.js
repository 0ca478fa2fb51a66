// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hex, indented, json, numbers, preview } from '../../main/resources/io/sluice/console/console/bytes.js';

const utf8 = (/** @type {string} */ text) => new TextEncoder().encode(text);

test('a preview is one line, and is cut between characters', () => {
  assert.equal(preview(utf8('one\n  two'), 20), 'one two');
  assert.equal(preview(utf8('€'.repeat(50)), 10), '€'.repeat(10) + '…');
  assert.equal(preview(utf8('x' + '€'.repeat(50)), 10), 'x' + '€'.repeat(9) + '…');
  assert.equal(preview(utf8('😀'.repeat(50)), 4), '😀😀…');
  assert.equal(preview(null, 10), null);
});

test('the preview of binary data is hex', () => {
  assert.equal(preview(Uint8Array.of(0, 255, 16), 10), '00 ff 10');
  assert.equal(preview(utf8('a€').subarray(0, 3), 10), '61 e2 82');
  assert.equal(preview(Uint8Array.of(8, 1, 18, 3, 97, 98, 99), 10), '08 01 12 03 61 62 63');
});

test('a hex dump has eight bytes in a line', () => {
  assert.deepEqual(hex(utf8('0123456789abcdef\n')).split('\n'), [
    '000000  30 31 32 33 34 35 36 37  01234567',
    '000008  38 39 61 62 63 64 65 66  89abcdef',
    '000010  0a                       .',
  ]);
});

test('indented JSON keeps its digits', () => {
  assert.equal(
    indented('{"a":[1.50,{}, [ ]],"b" : {"c":null}}'),
    '{\n  "a": [\n    1.50,\n    {},\n    []\n  ],\n  "b": {\n    "c": null\n  }\n}');
});

test('a bare number and broken text are not shown as JSON', () => {
  assert.equal(json(utf8('12')), null);
  assert.equal(json(utf8('{"a":')), null);
  assert.equal(json(Uint8Array.of(0x7b, 0xff)), null);
});

test('bytes are read as the numbers of their length', () => {
  assert.deepEqual(numbers(Uint8Array.of(255, 254)), { integer: '-2' });
  assert.deepEqual(numbers(Uint8Array.of(63, 192, 0, 0)), { integer: '1069547520', float: '1.5' });
  assert.deepEqual(
    numbers(Uint8Array.of(191, 248, 0, 0, 0, 0, 0, 0)),
    { integer: '-4613937818241073152', float: '-1.5' });
  assert.equal(numbers(Uint8Array.of(1, 2, 3)), null);
});
