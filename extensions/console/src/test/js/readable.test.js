// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readable, written } from '../../main/resources/io/sluice/console/console/readable.js';

test('settings are shown in words', () => {
  assert.equal(readable('retention.ms', '604800000'), '7 days');
  assert.equal(readable('retention.ms', '-1'), 'no limit');
  assert.equal(readable('retention.ms', '5400000'), '1 hour 30 minutes');
  assert.equal(readable('segment.bytes', '1073741824'), '1 GiB');
  assert.equal(readable('max.message.bytes', '1048588'), 'about 1 MiB');
  assert.equal(readable('flush.ms', '9223372036854775807'), 'never');
  assert.equal(readable('min.cleanable.dirty.ratio', '0.07'), '7 %');
  assert.equal(readable('cleanup.policy', 'delete'), null);
  assert.equal(readable('retention.ms', 'soon'), null);
});

test('settings may be typed with units', () => {
  assert.equal(written('retention.ms', '3 days'), '259200000');
  assert.equal(written('retention.ms', ' 1H 30min'), '5400000');
  assert.equal(written('retention.ms', 'Forever'), '-1');
  assert.equal(written('retention.bytes', '20 GiB'), '21474836480');
  assert.equal(written('segment.bytes', '1.5 MB'), '1500000');
  assert.equal(written('retention.ms', '1 year 1 week 1 s 1 ms'), '32140801001');
  assert.equal(written('retention.bytes', '1 PiB 1 kB'), '1125899906843624');
});

test('any other text is sent as it was typed', () => {
  assert.equal(written('retention.ms', '5000'), '5000');
  assert.equal(written('retention.ms', '3 m'), '3 m');
  assert.equal(written('retention.ms', '1,5 days'), '1,5 days');
  assert.equal(written('retention.ms', '-2 days'), '-2 days');
  assert.equal(written('retention.bytes', '3 days'), '3 days');
  assert.equal(written('segment.ms', 'forever'), 'forever');
  assert.equal(written('cleanup.policy', '3 days'), '3 days');
});
