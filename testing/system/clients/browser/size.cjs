// SPDX-License-Identifier: Apache-2.0
// Opens every page of a large cluster, each time in a new browser window: node size.cjs http://HOST:PORT IMAGES
// BrowserSizeIT creates TOPICS topics of five partitions, and half as many groups. One line a check, with the times; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const { base, outcome, complaints, check, rest, eventually, launch, open, shot, go } = require('./session.cjs');
const { tour } = require('./tour.cjs');

const TOPICS = Number(process.env.TOPICS);
const LIMIT_MS = Number(process.env.LIMIT_MS);
const ROUNDS = 5;
const NAMES = { topic: `topic-${TOPICS - 1}`, group: `group-${TOPICS / 2 - 1}`, queue: 'jobs' };
const many = (/** @type {number} */ n) => n.toLocaleString('en');

async function figures(/** @type {any} */ page) {
  await page.locator('.facts div', { hasText: 'Partitions' }).getByText(`${many(TOPICS * 5)} + `).waitFor();
  await page.locator('.health li', { hasText: `${many(TOPICS / 2)} groups are more than 15 min behind` }).waitFor();
  await shot(page, 'size-cluster');
  await go(page, '#/topics?sort=records&order=desc');
  await page.locator('tbody tr').first().getByText(NAMES.topic).waitFor();
  await page.getByText(`1 to 100 of ${many(TOPICS)} topics.`).waitFor();
}

/** @param {any} browser @param {Record<string, number[]>} times by page */
async function round(browser, times) {
  const note = (/** @type {string} */ name, /** @type {number} */ ms) => (times[name] ??= []).push(Math.round(ms));
  const page = await (await browser.newContext()).newPage();
  // the start of the browser's process is not the page's time
  await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
  await page.goto(`${base}/`);
  note('first page with its verdict', await (await page.waitForFunction(() => document.querySelector('.health li') && document.querySelector('.facts dd') && document.querySelector('.chip.leads[title]') && performance.now())).jsonValue());
  await tour(page, NAMES, note);
  await page.close();
}

async function main() {
  const browser = await launch();
  try {
    const old = [{ value: 'two hours old', timestamp: Date.now() - 7_200_000 }];
    for (let i = 0; i < TOPICS; i += 20) await Promise.all(Array.from({ length: 10 }, (_, j) => eventually(() => rest('POST', `/v1/topics/topic-${i + 2 * j}/records`, old))));
    await eventually(() => rest('POST', '/v1/queues/jobs/lease', { topics: [NAMES.topic], wait: 1 }));
    await rest('POST', `/v1/topics/${NAMES.topic}/records`, Array.from({ length: 100 }, (_, i) => ({ value: `record ${i}` })));
    const page = await open(browser);
    await check('the figures cover the whole cluster', () => figures(page));
    await check('every page opens', () => tour(page, NAMES, (name) => shot(page, `size-${name}`)));
    await page.close();
    /** @type {Record<string, number[]>} */
    const times = {};
    for (let i = 0; i < ROUNDS; i++) await round(browser, times);
    for (const [name, all] of Object.entries(times)) {
      all.sort((a, b) => a - b);
      await check(`${name}: ${all.join(' ')} ms`, () => assert.ok(all[ROUNDS >> 1] <= LIMIT_MS));
    }
    await check('the browser had nothing to complain of', () => assert.deepStrictEqual(complaints, []));
  } finally {
    await browser.close();
  }
  process.exitCode = outcome.failures ? 1 : 0;
}

main().catch((error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
