// SPDX-License-Identifier: Apache-2.0
// Drives the page SQL behind a path prefix, on a node that has never used SQL: node sql.cjs http://HOST:PORT IMAGES
// One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const { proxy } = require('./prefix.cjs');
const { base, PHONE, outcome, complaints, check, rest, eventually, expecting, launch, open, shot, go, told } = require('./session.cjs');

const ITEMS = ['notebook', 'pen', 'paper', 'ink', 'stapler', 'envelope', 'pencil'];
const MARKUP = '<b>ink</b>';
const ODD = 'a`b ${c}';

/** @type {any} */
let page;
const button = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true });
const editor = () => page.getByRole('textbox', { name: 'SQL' });
const row = (/** @type {string} */ text) => page.locator('.result tbody tr', { hasText: text });
/** @param {string} topic @param {object[]} values */
const write = (topic, values) => rest('POST', `/v1/topics/${topic}/records`, values.map((value) => ({ value: JSON.stringify(value) })));

/** @param {string} [text] */
async function run(text) {
  if (text) await editor().fill(text);
  await editor().press('Control+Enter');
}

async function steps() {
  await check('a topic offers its CREATE STREAM, and no process starts for that', async () => {
    await go(page, '#/topics/orders');
    await page.getByRole('link', { name: 'Query with SQL' }).click();
    await eventually(async () => assert.match(await editor().inputValue(), /`ITEM` STRING,\s+`AMOUNT` BIGINT,\s+`CUSTOMER` STRUCT<`COUNTRY` STRING>/));
    assert.match(await (await fetch(`${base}/metrics`)).text(), /^sluice_engine_starts_total\{.*engine="sql".*} 0/m);
  });
  await check('it runs, and an example starts a persistent query, with its plan and buttons', async () => {
    await run();
    await row('stapler').first().waitFor();
    await button('Keep the counts in a table').click();
    await run();
    await button('Pause').click();
    await page.locator('.queries [data-state=paused]').waitFor();
    await button('Resume').click();
    await page.locator('.queries .named button').click();
    assert.match(await told(page.getByRole('dialog')), /Plan\s+\S[^]*ORDERS/);
    await button('Close').click();
  });
  await check('the rows of a live table change in place', async () => {
    await button('Count by ITEM').click();
    await run();
    await eventually(async () => assert.match(await told(row('stapler')), /stapler\s+31\s/));
    const element = await row('stapler').elementHandle();
    await write('orders', [{ item: 'stapler', amount: 1 }]);
    await eventually(async () => assert.match(await element.innerText(), /stapler\s+32\s/));
    await page.locator('.queries [data-state=running]').waitFor();
    await shot(page, 'sql');
  });
  await check('a row that a query leaves out is counted, and shown with its reason', async () => {
    await rest('POST', '/v1/topics/orders/records', [{ value: 'no JSON' }]);
    await eventually(async () => {
      await page.locator('.queries .named button').click();
      await page.locator('.query .errors:not(:empty)').waitFor();
      const text = await told(page.getByRole('dialog'));
      await button('Close').click();
      assert.match(text, /Dropped: unreadable\s+1\s[^]*· unreadable · orders-0/i);
    });
  });
  await check('the bounds of a window are times', async () => {
    await run(`SELECT item, WINDOWSTART, WINDOWEND, COUNT(*) AS n FROM orders WINDOW TUMBLING (SIZE 1 MINUTE)
      GROUP BY item EMIT CHANGES;`);
    await eventually(async () => assert.match(await told(row('stapler').first()), /(\d\d:\d\d:00\.000\s[^]*){2}/));
  });
  await check('names and values stay text, and the page fits a phone', async () => {
    await page.setViewportSize(PHONE);
    await button('page-views').click();
    await eventually(async () => assert.match(await editor().inputValue(), /page-views/));
    await run();
    await row(MARKUP).waitFor();
    assert.deepStrictEqual(await page.locator('.result th').allInnerTexts(), [ODD]);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'wider than the screen');
  });
  await check('before its topic is deleted, a query is named by its id, and live queries are not', async () => {
    const id = await page.locator('.queries .named button').innerText();
    await go(page, '#/topics/orders/settings');
    await button('Delete topic…').click();
    assert.strictEqual(await told(page.locator('dialog .info')), `It is read by the query ${id}.`);
    await go(page, '#/sql');
  });
  await check('a mistake is marked, and a query is terminated', async () => {
    await run('SHOW TYPES;\nSELECT item,\n  amont FROM orders;');
    assert.match(await told(page.locator('main .problem')), /^Line 3, column 3: .*amount/i);
    assert.strictEqual(await page.locator('.editor mark').textContent(), 'amont');
    await button('Terminate').click();
    await page.locator('[name=confirmation]').fill(await page.locator('.queries .named button').innerText());
    await page.keyboard.press('Enter');
    await page.locator('.queries').waitFor({ state: 'hidden' });
  });
}

async function main() {
  for (const name of ['orders', 'page-views']) await rest('POST', '/v1/topics', { name, partitions: 1 });
  const orders = ITEMS.flatMap((item, i) => Array.from({ length: 75 - 11 * i }, (_, n) => ({ item, amount: 3 + ((n * 7 + i * i) % 23), customer: { country: 'PL' } })));
  await write('orders', orders.reverse());
  await write('page-views', [{ [ODD]: MARKUP }]);
  const browser = await launch();
  try {
    expecting(/status of 400/);
    page = await open(browser, {}, await proxy());
    await steps();
    await check('the browser reported no other errors', () => assert.deepStrictEqual(complaints, []));
  } finally {
    await browser.close();
  }
}

main().then(() => process.exit(outcome.failures ? 1 : 0), (error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
