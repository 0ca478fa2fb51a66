// SPDX-License-Identifier: Apache-2.0
// Shows the streams groups of BrowserStreamsIT: node streams.cjs http://HOST:PORT IMAGES
// One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const { DESK, PHONE, outcome, complaints, check, launch, open, go, shot } = require('./session.cjs');

/** Runs in the page. */
function isCutOff() {
  return [...document.querySelectorAll('html, .scroll')].some((box) => box.scrollWidth > box.clientWidth + 1);
}

/** @param {any} page @param {string} screen */
async function pages(page, screen) {
  await check(`a group shows each task once, and its topology, ${screen}`, async () => {
    await go(page, '#/groups/wordcount');
    await page.getByRole('link', { name: 'wordcount-counts-changelog' }).scrollIntoViewIfNeeded();
    const tasks = async (/** @type {string} */ title) =>
      (await page.locator(`td[data-title="${title}"]`).allInnerTexts()).join().match(/\d_\d/g).sort().join(' ');
    assert.strictEqual(await tasks('Active tasks'), '0_0 0_1 0_2 0_3 1_0 1_1 1_2 1_3');
    assert.strictEqual(await tasks('Standby tasks'), '1_0 1_1 1_2 1_3');
    assert.strictEqual(await page.getByRole('heading', { name: 'Members' }).count(), 1);
    assert.strictEqual(await page.evaluate(isCutOff), false);
    await shot(page, `streams-${screen}`);
  });
  await check(`a group that is not ready says why, ${screen}`, async () => {
    await go(page, '#/groups');
    await page.locator('.behind', { hasText: 'NotReady' }).waitFor({ state: 'attached' });
    await page.getByRole('link', { name: 'early', exact: true }).click();
    await page.locator('.problem', { hasText: /create the source topics.*invoices/ }).waitFor();
    assert.strictEqual(await page.evaluate(isCutOff), false);
    await shot(page, `streams-not-ready-${screen}`);
  });
  await check(`the map shows what a group reads and writes, ${screen}`, async () => {
    await go(page, '#/map');
    await page.locator('.box', { hasText: /streams group.*early.*not ready/ }).waitFor();
    for (const hasText of ['From sentences to wordcount', 'From wordcount to wordcount-counts-changelog']) {
      await page.locator('.label', { hasText }).waitFor({ state: 'attached' });
    }
    await shot(page, `streams-map-${screen}`);
  });
}

async function main() {
  const browser = await launch();
  try {
    const page = await open(browser, {});
    for (const [screen, size] of Object.entries({ desk: DESK, phone: PHONE })) {
      await page.setViewportSize(size);
      await pages(page, screen);
    }
    await check('the browser reported no errors', () => assert.deepStrictEqual(complaints, []));
  } finally {
    await browser.close();
  }
}

main().then(() => process.exit(outcome.failures ? 1 : 0), (error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
