// SPDX-License-Identifier: Apache-2.0
// How records are shown: columns, folds, numbers, odd text, and views that are shared or saved.
'use strict';
const assert = require('node:assert');
const fs = require('node:fs');
const { base, check, rest, eventually, go, heading, shot, told } = require('./session.cjs');

const LONG_HEADER = '__connect.errors.exception.class.name';
const SALES = [
  '{"id": 12345678901234567890, "status": "CANCELLED", "customer": {"first name": "Ann", "tags": ["a", "b,c"]}}',
  '{"id": 2.50, "status": "paid", "customer": {"first name": "abc\u202egpj.exe"}}',
  'no JSON',
];

/** @param {number} number */
function long(number) {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(BigInt(number));
  return bytes.toString('base64');
}

/** @param {any} page */
async function views(page) {
  await rest('POST', '/v1/topics', { name: 'sales', partitions: 1, replicas: 1 });
  await eventually(() => rest('POST', '/v1/topics/sales/records', SALES.map((value, i) => ({ keyBase64: long(4711 + i), value, headers: { [LONG_HEADER]: 'java.lang.Exception' } }))));
  /** The cells from the key on. @param {string[][]} wanted */
  const shows = (wanted) => eventually(async () => assert.deepStrictEqual(
    await page.locator('.record').evaluateAll((/** @type {Element[]} */ rows) => rows.map((row) => [...row.children].slice(3).map((cell) => cell.textContent))), wanted));
  const button = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true });
  const value = page.locator('.inspector pre[aria-label=Value]');
  const ann = ['4711', '12345678901234567890', 'Ann'];

  await check('a topic opens on its records, with binary keys as numbers and an override of the direction in sight', async () => {
    await go(page, '#/topics/sales');
    await shows([['4713', 'no JSON'], ['4712', SALES[1].replace('\u202e', '⟨U+202E⟩')], ['4711', SALES[0]]]);
  });
  await check('a long name of a header ends before its value, and hex fits into the inspector', async () => {
    await page.locator('.record').last().click();
    await page.getByRole('group', { name: 'Value as' }).getByRole('button', { name: 'Hex' }).click();
    for (const box of [page.locator('.inspector .pairs dt'), value]) assert.ok(await box.evaluate((/** @type {Element} */ element) => element.scrollWidth <= element.clientWidth));
    await button('JSON').last().click();
  });
  await check('the bytes of a key are saved', async () => {
    const [file] = await Promise.all([page.waitForEvent('download'), button('Save the bytes of the key').click()]);
    assert.strictEqual(fs.readFileSync(await file.path(), 'base64'), long(4711));
  });
  await check('an object folds', async () => {
    await button('Contents of $.customer').click();
    assert.match(await value.innerText(), /"customer": \{\}\n\}$/);
    await button('Contents of $.customer').click();
  });
  await check('names become columns, which keep all digits', async () => {
    await button('"id"').click();
    await button('"first name"').click();
    await shows([['4713', 'no JSON'], ['4712', '2.50', 'abc⟨U+202E⟩gpj.exe'], ann]);
    await shot(page, 'columns');
  });
  await check('the search ignores case, and the address holds the view', async () => {
    await page.getByLabel('Search').fill('cancelled');
    await page.getByLabel('Start at').selectOption('earliest');
    await shows([ann]);
    await page.reload();
    await shows([ann]);
    assert.strictEqual(await page.getByLabel('Start at').inputValue(), 'earliest');
  });
  await check('a view is saved, opened and forgotten', async () => {
    await button('Save this view…').click();
    await page.keyboard.type('<b>lost</b>');
    await page.keyboard.press('Enter');
    await page.waitForSelector('dialog', { state: 'detached' });
    await button('Hide the column $.id').click();
    await button('Options').click();
    await page.getByLabel('Keys as').selectOption('hex');
    await shows([['00 00 00 00 00 00 12 67', 'Ann']]);
    await page.getByRole('link', { name: '<b>lost</b>' }).click();
    await shows([ann]);
    await button('Forget the view <b>lost</b>').click();
    assert.strictEqual(await page.locator('.saved a').count(), 0);
  });
  await check('a damaged address opens the default view', async () => {
    await go(page, '#/topics/sales/records?from=x&partition=-1&time=soon&keys=%&column=nothing');
    await shows([['4713', 'no JSON'], ['4712', ''], ['4711', '']]);
  });
  await check('the broker accepts every example of the help, and corrects a single equals sign', async () => {
    await button('Help with filters').click();
    const examples = await page.locator('dialog dt').allTextContents();
    await button(examples[0]).click();
    assert.strictEqual(await page.getByRole('textbox', { name: 'Filter' }).inputValue(), examples[0]);
    for (const example of examples) {
      const answer = await fetch(`${base}/v1/topics/sales/stream?filter=${encodeURIComponent(example)}`);
      await answer.body.cancel();
      assert.strictEqual(answer.status, 200, example);
    }
    await page.getByRole('textbox', { name: 'Filter' }).fill('$.status = "PAID"');
    await page.keyboard.press('Enter');
    assert.match(await told(page.getByRole('alert').filter({ hasText: 'filter' })), /write ==/);
  });
  await check('a topic that may not be read opens on its partitions', async () => {
    await page.route(/\/v1\/topics\?/, async (/** @type {any} */ route) => {
      const json = await (await route.fetch()).json();
      json.topics.forEach((/** @type {any} */ topic) => (topic.operations = ['DESCRIBE']));
      await route.fulfill({ json });
    });
    await page.getByRole('link', { name: 'Records', exact: true }).waitFor({ state: 'hidden' });
    await go(page, '#/topics/sales');
    await page.waitForURL(/sales\/partitions$/);
    await page.unrouteAll({ behavior: 'wait' });
  });
  await check('a page shows that it is loading', async () => {
    let answer = () => {};
    const allowed = new Promise((resolve) => (answer = () => resolve(undefined)));
    await page.route(/search=sal/, (/** @type {any} */ route) => allowed.then(() => route.continue()));
    await go(page, '#/topics');
    await heading(page, 'Topics');
    await page.getByLabel('Topics by name').fill('sal');
    await page.waitForSelector('body[data-loading]');
    answer();
    await page.waitForSelector('body:not([data-loading])');
    await page.unrouteAll({ behavior: 'wait' });
    await page.getByLabel('Topics by name').fill('');
  });
  await rest('DELETE', '/v1/topics/sales');
}

module.exports = { views };
