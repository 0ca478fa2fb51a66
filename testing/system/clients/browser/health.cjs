// SPDX-License-Identifier: Apache-2.0
// The verdict, the history and the map of the data, on a cluster with traffic.
'use strict';
const assert = require('node:assert');
const { check, rest, eventually, expecting, go, heading, shot, tabTo } = require('./session.cjs');
const { tour } = require('./tour.cjs');

const NAMES = { topic: 'orders', group: 'billing', queue: 'shipping' };
const finding = (/** @type {any} */ page, /** @type {string | RegExp} */ hasText) => page.locator('.health li', { hasText });
const box = (/** @type {any} */ page, /** @type {string} */ name) => page.locator('.box').getByRole('link', { name, exact: true });

/** Answers as the routes give them, for a cluster of one node. @type {[Record<string, any>, string[]][]} */
const CASES = [
  [{}, []],
  [{ cluster: { controller: null } }, ['bad The cluster has no controller']],
  [{ details: [{ node: 1, disk: { free: 50, total: 1_024 } }] }, ['warn The disk of node 1 is nearly full: 50 B of 1.0 KiB are free']],
  [{ details: [{ node: 1, disk: { free: 600, total: 1_024 } }], history: { times: [0, 1_800_000, 3_600_000], diskFree: { 1: [800, 700, 600] } } }, ['warn The disk of node 1 will be full in about 3.0 h: 600 B of 1.0 KiB are free']],
  [{ details: [{ node: 1, disk: { free: 600, total: 1_024 } }], history: { times: [0, 1_800_000, 3_600_000], diskFree: { 1: [800, 800, 600] } } }, []],
  [{ details: [{ node: 1, disk: { storeFailing: false } }, { node: 2, disk: { storeFailing: true } }] }, ['bad Node 2 can\'t use the object store']],
  [{ details: [{ node: 1, disk: { free: 600, total: 1_024, uploaded: 190 } }], history: { times: [0, 1_800_000, 3_600_000], diskFree: { 1: [800, 700, 600] } } }, []],
  [{ details: [{ node: 1, disk: { free: 600, total: 1_024, uploaded: 10 } }], history: { times: [0, 1_800_000, 3_600_000], diskFree: { 1: [800, 700, 600] } } }, ['warn The disk of node 1 will be full in about 3.0 h: 600 B of 1.0 KiB are free']],
  [{ queries: { queries: [{ id: 'A', state: 'failed' }, { id: 'B', state: 'paused' }] } }, ['bad 1 SQL query has failed']],
  [{ queries: { queries: [{ id: 'A', state: 'running', reason: 'It waits' }, { id: 'B', state: 'running' }] } }, ['warn 1 SQL query does not advance']],
  [{ transactions: { time: 400_000, total: 2, transactions: [{ transactionalId: 'old', started: 0 }, { transactionalId: 'new', started: 399_000 }], hanging: [{ topic: 't', partition: 0 }] } },
    ['bad 1 transaction hangs', 'warn 1 transaction has been open for more than 5 min']],
  [{ late: { total: 0, groups: [], missing: [1] } }, ['warn Node 1 has not reported its figures']],
];

async function verdict(/** @type {any} */ page) {
  await check('each kind of trouble has its finding', async () => {
    const found = await page.evaluate(async (/** @type {[string, any[]]} */ [file, cases]) => {
      const { findings } = await import(file);
      return cases.map((facts) => findings({ cluster: { controller: 1 }, nodes: [{ node: 1, live: true }], ...facts }).map((/** @type {any} */ each) => `${each.level} ${each.title}`));
    }, ['/console/findings.js', CASES.map(([facts]) => facts)]);
    assert.deepStrictEqual(found, CASES.map(([, expected]) => expected));
  });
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
  await check('in random graphs with cycles, no box or label covers another', async () => {
    const overlaps = await page.evaluate(async (/** @type {string} */ file) => {
      const { layout } = await import(file);
      const [BOX, LABEL] = [{ width: 160, height: 66 }, { width: 110, height: 34 }];
      let seed = 1;
      const random = (/** @type {number} */ below) => (seed = (seed * 48_271) % 2_147_483_647) % below;
      return Array.from({ length: 100 }, () => {
        const ids = Array.from({ length: 2 + random(20) }, (_, i) => String(i));
        const { boxes, arrows, width, height } = layout(ids, ids.flatMap(() => [0, 1].map(() => ({ from: ids[random(ids.length)], to: ids[random(ids.length)] }))).filter(({ from, to }) => from !== to), BOX, LABEL);
        const all = [...[...boxes.values()].map((point) => ({ ...point, ...BOX })), ...arrows.map((/** @type {any} */ { label }) => ({ ...label, ...LABEL }))];
        return all.filter((a, i) => !(a.x + a.width <= width && a.y - a.height / 2 >= -1 && a.y + a.height / 2 <= height + 1)
          || all.some((b, j) => i < j && a.x === b.x && Math.abs(a.y - b.y) < (a.height + b.height) / 2)).length;
      }).filter(Boolean);
    }, '/console/layout.js');
    assert.deepStrictEqual(overlaps, []);
  });
}

/** The test has started the node, and passes its process id. It does not come back. */
async function nodeGone(/** @type {any} */ page) {
  await check('a killed node and its partitions are the first that the page says, and all pages still open', async () => {
    expecting(/status of 50\d|WebSocket/);
    await rest('POST', '/v1/topics', { name: 'clicks', partitions: 3, replicas: 1 });
    await go(page, '#/');
    process.kill(Number(process.env.NODE_3_PID), 'SIGKILL');
    await finding(page, 'Node 3 is offline').waitFor();
    // the others fail over
    await finding(page, '1 partition has no leader').getByRole('link', { name: 'clicks' }).waitFor();
    assert.deepStrictEqual(await finding(page, 'no leader').getByRole('link').allTextContents(), ['clicks']);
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
