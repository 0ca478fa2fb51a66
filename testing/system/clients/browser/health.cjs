// SPDX-License-Identifier: Apache-2.0
// The verdict, the history and the map of the data, on a cluster with traffic.
'use strict';
const assert = require('node:assert');
const { check, rest, eventually, expecting, go, heading, shot, tabTo } = require('./session.cjs');
const { tour } = require('./tour.cjs');

const NAMES = { topic: 'orders', group: 'billing', queue: 'shipping' };
const finding = (/** @type {any} */ page, /** @type {string | RegExp} */ hasText) => page.locator('.health li', { hasText });
const box = (/** @type {any} */ page, /** @type {string} */ name) => page.locator('.box').getByRole('link', { name, exact: true });

async function verdict(/** @type {any} */ page) {
  await check('a group that is hours behind is named on the first page, and marked in the list', async () => {
    await rest('POST', '/v1/topics', { name: 'invoices', replicas: 3 });
    await eventually(() => rest('POST', '/v1/topics/invoices/records', [{ value: 'old', timestamp: Date.now() - 7_200_000 }]));
    await eventually(() => rest('POST', '/v1/groups/accounting/offsets', { topic: 'invoices', to: 'earliest' }));
    await go(page, '#/');
    await finding(page, '1 group is more than 15 min behind').getByRole('link', { name: 'accounting (2.0 h)' }).waitFor();
    await go(page, '#/groups?sort=lag_seconds&order=desc');
    await page.locator('tbody tr').first().locator('.behind', { hasText: '2.0 h' }).waitFor();
  });
  await check('a new page has the history of the node', async () => {
    await go(page, '#/');
    await page.reload();
    const drawn = await page.waitForFunction(() => document.querySelector('.plot path.line')?.getAttribute('d')?.split('L').length - 1 || false);
    await page.locator('.health:not([data-level=unknown])').waitFor();
    assert.ok(await drawn.jsonValue() > 3, 'the first line that is drawn has more points than the page can have seen');
  });
}

async function map(/** @type {any} */ page) {
  await check('the map shows producers, groups and queues, with rates and lag', async () => {
    await rest('POST', '/v1/topics', { name: 'dlq.shipping', replicas: 3, configs: { 'errors.deadletterqueue.group.enable': 'true' } });
    await eventually(() => rest('PATCH', '/v1/queues/shipping', { configs: { 'errors.deadletterqueue.topic.name': 'dlq.shipping' } }));
    await eventually(() => rest('POST', '/v1/queues/shipping/lease', { topics: ['orders'], wait: 1 }));
    await page.keyboard.press('m');
    for (const hasText of [/^From Producers to orders: [\d.]+\/s/, /^From orders to billing: [\d.]+\/slag \d/, /^From orders to shipping: .*lag \d/, /^From shipping to dlq.shipping: .*dead letters/]) {
      await page.locator('.label', { hasText }).waitFor();
    }
  });
  await check('the keyboard leads from the map to the neighbours of a box, and to its page', async () => {
    await tabTo(page, '[aria-label="Neighbours of shipping"]');
    await page.keyboard.press('Enter');
    await page.locator('.box[aria-current]', { hasText: 'shipping' }).waitFor();
    assert.deepStrictEqual(await page.locator('.box .name').allTextContents(), ['Producers', 'orders', 'shipping', 'dlq.shipping']);
    await box(page, 'orders').press('Enter');
    await heading(page, 'orders');
  });
}

/** The test has started the node, and passes its process id. It does not come back. */
async function nodeGone(/** @type {any} */ page) {
  await check('a killed node and its partitions are the first that the page says, and all pages still open', async () => {
    expecting(/status of 50\d|WebSocket/);
    await rest('POST', '/v1/topics', { name: 'clicks', partitions: 3, replicas: 1 });
    const configs = { 'min.insync.replicas': '3' };
    await rest('POST', '/v1/topics', { name: 'ledger', partitions: 1, replicas: 3, configs });
    await eventually(() => rest('POST', '/v1/topics/ledger/records', [{ value: 'opened' }]));
    await go(page, '#/');
    process.kill(Number(process.env.NODE_3_PID), 'SIGKILL');
    await finding(page, 'Node 3 is offline').waitFor();
    // the others fail over
    await finding(page, '1 partition has no leader').getByRole('link', { name: 'clicks' }).waitFor();
    assert.deepStrictEqual(await finding(page, 'no leader').getByRole('link').allTextContents(), ['clicks']);
    await finding(page, 'Writes to ledger have stopped').waitFor();
    await finding(page, 'not reported').waitFor({ state: 'hidden' });
    assert.strictEqual(await page.locator('.health h2').innerText(), 'The cluster is in trouble');
    await page.locator('tbody tr').first().locator('[data-trouble]').waitFor();
    await shot(page, 'trouble');
    await tour(page, NAMES);
    await go(page, '#/nodes/3');
    await page.locator('.problem', { hasText: 'Node 3' }).waitFor();
  });
}

module.exports = { NAMES, verdict, map, nodeGone };
