// SPDX-License-Identifier: Apache-2.0
// Shows the MQTT clients of BrowserOneNodeIT, and ends a session: node mqtt.cjs http://HOST:PORT IMAGES
// One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const { outcome, complaints, check, eventually, launch, open, shot } = require('./session.cjs');

const MARKUP = '<img src=x>/..';

/** @param {any} page */
async function clients(page) {
  const button = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true });
  const column = (/** @type {string} */ title) => page.locator(`td[data-title="${title}"]`).allInnerTexts();
  const shows = (/** @type {string[]} */ ids) =>
    eventually(async () => assert.deepStrictEqual(await column('Client id'), ids));
  await check('the list has pages, and says who is connected', async () => {
    await page.getByRole('link', { name: 'MQTT clients' }).click();
    await page.getByText('102 sessions: 1 connected, 101 offline.').waitFor();
    assert.match((await column('State')).slice(0, 2).join(), /^connected for .*,offline for /);
    await shot(page, 'mqtt-clients');
    await button('Next').click();
    await shows(['truck/199', 'truck/200']);
  });
  const filters = async (/** @type {string[]} */ expected) => {
    await button('Filters').click();
    await eventually(async () => assert.deepStrictEqual(await page.locator('dialog li').allInnerTexts(), expected));
    await button('Close').click();
  };
  await check('a search finds any part of an id, and an offline session shows its filters', async () => {
    await page.getByRole('searchbox').fill('CK/137');
    await shows(['truck/137']);
    await filters(['orders/137']);
  });
  await check('an id stays text, and a clean session shows its filters', async () => {
    await page.getByRole('searchbox').fill('<img');
    await shows([MARKUP]);
    assert.strictEqual(await page.locator('main img').count(), 0);
    await filters(['<b>/#', 'alerts/+']);
  });
  await check('a session ends after a confirmation', async () => {
    await button('End session…').click();
    await page.locator('dialog', { hasText: MARKUP }).waitFor();
    await button('End session').click();
    await page.getByText('101 sessions: 0 connected, 101 offline.').waitFor();
    await page.getByText('No client id contains "<img".').waitFor();
  });
}

async function main() {
  const browser = await launch();
  try {
    await clients(await open(browser, {}));
    await check('the browser reported no errors', () => assert.deepStrictEqual(complaints, []));
  } finally {
    await browser.close();
  }
}

main().then(() => process.exit(outcome.failures ? 1 : 0), (error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
