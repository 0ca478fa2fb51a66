// SPDX-License-Identifier: Apache-2.0
// The sizes and settings of a tiered topic.
'use strict';
const assert = require('node:assert');
const { check, rest, eventually, go, shot } = require('./session.cjs');

const SIZE = '600 KiB local of 1.8 MiB';

/** Three segments, of which two are uploaded and leave the disk. @param {any} page */
async function tiered(page) {
  await rest('POST', '/v1/topics', { name: 'archive', partitions: 1, replicas: 1, configs: { 'remote.storage.enable': true, 'segment.bytes': 1_048_576, 'local.retention.bytes': 1 } });
  for (let i = 0; i < 3; i++) await eventually(() => rest('POST', '/v1/topics/archive/records', [{ value: 'v'.repeat(600 * 1_024) }]));
  /** The last texts of what matches. @param {string} selector @param {string[]} wanted */
  const endsWith = (selector, wanted) => eventually(async () => assert.deepStrictEqual((await page.locator(selector).allTextContents()).slice(-wanted.length), wanted));

  await check('the list marks a tiered topic, and has its total size', async () => {
    await go(page, '#/topics');
    await page.locator('tbody tr', { hasText: SIZE }).locator('[data-tag=tiered]', { hasText: 'archive' }).waitFor();
    assert.strictEqual(await page.locator('[data-tag=tiered]').count(), 1);
  });
  await check('a tiered topic and its partitions show what is local, tiered and pending', async () => {
    await go(page, '#/topics/archive/partitions');
    await endsWith('.facts div', ['Total size1.8 MiB', 'Local600 KiB', 'Tiered1.2 MiB', 'Pending600 KiB']);
    await endsWith('tbody td', ['2', '600 KiB', '1.2 MiB', '600 KiB']);
    await page.locator('.note', { hasText: SIZE }).waitFor();
    await shot(page, 'tiered');
  });
  await check('the local retention is an important setting of a tiered topic', async () => {
    await go(page, '#/topics/archive/settings');
    await page.getByRole('region', { name: 'Important' }).locator('tr', { hasText: 'local.retention.ms' }).getByText('as retention.ms', { exact: true }).waitFor();
  });
  await check('the first page has the sums of tiered topics', async () => {
    await go(page, '#/');
    await page.locator('.facts', { hasText: 'Tiered1.2 MiBPending upload600 KiB' }).waitFor();
  });
  await rest('DELETE', '/v1/topics/archive');
}

module.exports = { tiered };
