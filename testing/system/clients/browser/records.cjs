// SPDX-License-Identifier: Apache-2.0
// The pages that read and write records.
'use strict';
const assert = require('node:assert');
const fs = require('node:fs');
const { DESK, PHONE, check, rest, go, shot, told } = require('./session.cjs');

const rows = (page) => page.locator('.records .record');
/** @param {number} wanted */
const shownRecords = (page, wanted) => page.waitForFunction((/** @type {number} */ count) => document.querySelectorAll('.record').length === count, wanted);
const cells = (page, column) => page.locator(`.records .record td:nth-child(${column})`).allTextContents();

async function produce(page) {
  await go(page, '#/topics/greetings/produce');
  const written = page.locator('.written li');
  await check('a record is written by keyboard', async () => {
    await page.locator('[name=key]').focus();
    await page.keyboard.type('ann');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Tab');
    await page.keyboard.type('{"amount": 120.50, "big": 12345678901234567890}');
    await page.keyboard.press('Control+Enter');
    await written.first().waitFor();
    assert.match(await written.first().innerText(), /partition \d, offset 0/);
  });
  await check('with headers, of other kinds, into a partition', async () => {
    await page.locator('[name=value]').fill('<img src=x onerror=alert(1)><b>no markup</b>');
    await page.locator('[name=partition]').fill('1');
    await page.getByRole('button', { name: 'Add a header' }).click();
    await page.getByLabel('Name of the header').fill('source');
    await page.getByLabel('Value of the header').fill('console');
    await page.getByRole('button', { name: 'Send' }).click();
    await page.waitForFunction(() => document.querySelectorAll('.written li').length === 2);
    await page.locator('[name=value]').fill('AAECgP8=');
    await page.locator('[name=kind]').selectOption('base64');
    await page.getByRole('button', { name: 'Send' }).click();
    await page.waitForFunction(() => document.querySelectorAll('.written li').length === 3);
    await page.locator('[name=kind]').selectOption('none');
    await page.getByRole('button', { name: 'Send' }).click();
    await page.waitForFunction(() => document.querySelectorAll('.written li').length === 4);
    const { records } = await rest('GET', '/v1/topics/greetings/partitions/1/records');
    const last = records.slice(-3);
    assert.deepStrictEqual(last[0].headers, [{ key: 'source', value: 'console' }]);
    assert.strictEqual(last[1].valueBase64, 'AAECgP8=');
    assert.strictEqual(last[2].value, null);
  });
  await check('an empty key field means no key, and an empty key has to be chosen', async () => {
    await page.locator('[name=kind]').selectOption('text');
    await page.locator('[name=key]').fill('');
    await page.locator('[name=value]').fill('without a key');
    await page.getByRole('button', { name: 'Send' }).click();
    await page.waitForFunction(() => document.querySelectorAll('.written li').length === 5);
    await page.locator('[name=key-kind]').selectOption('empty');
    await page.locator('[name=value]').fill('with an empty key');
    await page.getByRole('button', { name: 'Send' }).click();
    await page.waitForFunction(() => document.querySelectorAll('.written li').length === 6);
    const { records } = await rest('GET', '/v1/topics/greetings/partitions/1/records');
    assert.deepStrictEqual(records.slice(-2).map(({ key, value }) => [key, value]), [[null, 'without a key'], ['', 'with an empty key']]);
  });
  await check('a value that is not JSON is not sent', async () => {
    await page.locator('[name=kind]').selectOption('json');
    await page.locator('[name=value]').fill('{"a": }');
    await page.getByRole('button', { name: 'Send' }).click();
    await page.getByText('The value is not valid JSON').waitFor();
    assert.strictEqual(await written.count(), 6);
  });
}

async function tail(page) {
  await go(page, '#/topics/greetings/records');
  await check('records are read from the beginning, the oldest first', async () => {
    await page.getByLabel('Start at').selectOption('earliest');
    await shownRecords(page, 6);
    assert.match((await cells(page, 2))[0], /^0$/);
  });
  await check('markup in a record stays text', async () => {
    await page.getByRole('cell', { name: /<img src=x/ }).or(page.getByRole('gridcell', { name: /<img src=x/ })).first().waitFor();
    assert.strictEqual(await page.locator('main img, main b').count(), 0);
  });
  await check('the inspector shows JSON to the last digit, text, and hex, by keyboard', async () => {
    await rows(page).filter({ hasText: '120.50' }).focus();
    await page.keyboard.press('Enter');
    const value = page.locator('.inspector section').last();
    assert.strictEqual(await value.locator('pre').innerText(), '{\n  "amount": 120.50,\n  "big": 12345678901234567890\n}');
    await value.getByRole('button', { name: 'Hex' }).click();
    assert.match(await value.locator('pre').innerText(), /^000000 {2}7b 22 61 6d 6f 75 6e 74 {2}\{"amount\n000008 {2}22 3a 20/);
    await value.getByRole('button', { name: 'Text' }).click();
    assert.match(await value.locator('pre').innerText(), /^\{"amount": 120\.50/);
  });
  await check('bytes that are no text are shown in hex, a tombstone as such', async () => {
    await rows(page).filter({ hasText: '00 01 02 80 ff' }).click();
    assert.match(await page.locator('.inspector').innerText(), /000000 {2}00 01 02 80 ff/);
    await rows(page).filter({ hasText: 'tombstone' }).click();
    await page.getByText('No value: a tombstone.').waitFor();
  });
  await check('arrows go from record to record', async () => {
    await rows(page).first().click();
    const [first, second] = await cells(page, 2);
    await page.keyboard.press('ArrowDown');
    assert.match(await page.locator('.inspector h2').innerText(), new RegExp(`offset ${second}$`), `after ${first}`);
    await page.keyboard.press('Escape');
    assert.ok(await page.locator('.inspector').isHidden());
  });
  await check('a paused page shows no new records, and all of them when it resumes', async () => {
    await page.keyboard.press('p');
    await page.getByText('paused: new records wait on the broker').waitFor();
    const before = await rows(page).count();
    await rest('POST', '/v1/topics/greetings/records', Array.from({ length: 30 }, (_, i) => ({ key: 'k', value: `late ${i}` })));
    await page.waitForTimeout(1_500);
    assert.strictEqual(await rows(page).count(), before);
    await page.keyboard.press('p');
    await shownRecords(page, before + 30);
  });
  await check('a filter is evaluated by the broker', async () => {
    await page.getByLabel('Filter').fill('$.amount > 100');
    await page.keyboard.press('Enter');
    await shownRecords(page, 1);
  });
  await check('a wrong filter is reported with the position of the mistake', async () => {
    await page.getByLabel('Filter').fill('$.amount > &&');
    await page.keyboard.press('Enter');
    assert.match(await told(page.getByRole('alert').filter({ hasText: 'filter' })), /character \d+/);
  });
  await check('from an offset of a partition', async () => {
    await page.getByLabel('Filter').fill('');
    await page.getByLabel('Start at').selectOption('offset');
    await page.getByLabel('Offset', { exact: true }).fill('1');
    await page.getByLabel('Partition').selectOption('1');
    await page.waitForFunction(() => document.querySelector('.record') && [...document.querySelectorAll('.record')].every((/** @type {any} */ row) => row.record.partition === 1 && row.record.offset >= 1));
  });
}

const RESTING = 600;
const SECOND_MS = 1_000;
const MINUTE_MS = 60_000;

/** A topic that nobody writes to: a record a second, in turn in two partitions; then ten more in the first one. */
async function resting(page) {
  const began = Math.floor(Date.now() / MINUTE_MS) * MINUTE_MS - 30 * MINUTE_MS;
  const sent = Array.from({ length: RESTING }, (_, i) => ({ key: `k${i}`, value: `GET /page/${i} HTTP/1.1`, partition: i < RESTING - 10 ? i % 2 : 0, timestamp: began + i * SECOND_MS }));
  await rest('POST', '/v1/topics', { name: 'resting', partitions: 2, replicas: 1 });
  await rest('POST', '/v1/topics/resting/records', sent);
  const values = () => cells(page, 5);
  const numbers = async () => (await values()).map((value) => Number(/\/page\/(\d+)/.exec(value)?.[1]));
  const read = (/** @type {string} */ from) => page.getByLabel('Start at').selectOption(from);

  await check('the newest 50 records of a topic at rest are shown at once, and older ones when asked', async () => {
    await go(page, '#/topics/resting/records');
    await shownRecords(page, 50);
    assert.deepStrictEqual(await numbers(), Array.from({ length: 50 }, (_, i) => RESTING - 1 - i));
    await page.getByRole('button', { name: 'Older records' }).click();
    await shownRecords(page, 100);
    assert.deepStrictEqual(await numbers(), Array.from({ length: 100 }, (_, i) => RESTING - 1 - i));
  });
  await check('new records come on top of the newest', async () => {
    await rest('POST', '/v1/topics/resting/records', [{ value: 'GET /page/600', partition: 1, timestamp: began + RESTING * SECOND_MS }]);
    await shownRecords(page, 101);
    assert.strictEqual((await numbers())[0], 600);
  });
  await check('text is found far back, and marked', async () => {
    await page.keyboard.press('/');
    await page.keyboard.type('/page/17 H');
    await page.keyboard.press('Enter');
    await page.waitForFunction(() => document.querySelectorAll('.record').length === 1 && document.querySelector('mark')?.textContent === '/page/17 H');
    await page.getByLabel('Search').fill('k599');
    await page.keyboard.press('Enter');
    await page.waitForFunction(() => document.querySelectorAll('.record').length === 1 && document.querySelector('mark')?.textContent === 'k599');
    await page.getByLabel('Search').fill('');
  });
  await check('from a date and time on, a page at a time', async () => {
    await read('time');
    await page.getByLabel('Date and time', { exact: true }).fill(new Date(began + MINUTE_MS).toISOString().slice(0, 19));
    await page.getByRole('button', { name: 'Read' }).click();
    await page.getByText('paused: the page is full').waitFor();
    await shownRecords(page, 500);
    const page1 = await numbers();
    assert.ok(page1.every((n, i) => n >= 60 && (i === 0 || n > page1[i - 1])), `none is older, and the oldest comes first: ${page1}`);
    await page.getByRole('button', { name: 'Next 500 records' }).click();
    await shownRecords(page, RESTING + 1 - 60 - 500);
  });
  await check('an offset beyond the end of one partition still reads the others', async () => {
    await read('offset');
    await page.getByLabel('Offset', { exact: true }).fill('300');
    await page.getByRole('button', { name: 'Read' }).click();
    await page.getByText('Partition 1 ends before offset 300').waitFor();
    await shownRecords(page, 5);
    assert.deepStrictEqual(await cells(page, 1), ['0', '0', '0', '0', '0']);
  });
  await check('what is shown can be copied and downloaded, as the command line writes it', async () => {
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Download' }).click()]);
    assert.strictEqual(file.suggestedFilename(), 'resting.jsonl');
    const content = fs.readFileSync(await file.path(), 'utf8');
    const records = content.trim().split('\n').map((line) => JSON.parse(line));
    assert.deepStrictEqual(records.map(({ offset }) => offset), [300, 301, 302, 303, 304]);
    assert.deepStrictEqual(records[0], { topic: 'resting', partition: 0, offset: 300, timestamp: sent[595].timestamp, key: 'k595', value: sent[595].value, headers: [] });
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.getByRole('button', { name: 'Copy' }).click();
    await page.getByText('Copied 5 records.').waitFor();
    assert.strictEqual(await page.evaluate(() => navigator.clipboard.readText()), content);
  });
  await check('a record is sent again with changes', async () => {
    await rest('POST', '/v1/topics/resting/records', [{ key: 'again', valueBase64: 'CAESAf8=', partition: 1, headers: [{ key: 'source', value: 'test' }, { key: 'id', valueBase64: 'AP8=' }, { key: 'none', value: null }] }]);
    await read('newest');
    await rows(page).filter({ hasText: 'again' }).click();
    await page.getByRole('button', { name: 'Send again…' }).click();
    await page.getByText('A copy of partition 1').waitFor();
    assert.strictEqual(await page.locator('[name=partition]').inputValue(), '1');
    await page.locator('[name=key]').fill('changed');
    assert.strictEqual(await page.locator('[name=partition]').inputValue(), '', 'another key has its own partition');
    await page.locator('[name=partition]').fill('1');
    await page.getByRole('button', { name: 'Send' }).click();
    const answer = await told(page.locator('.written a'));
    const { records } = await rest('GET', `/v1/topics/resting/partitions/1/records?offset=${Number(/offset (\d+)/.exec(answer)?.[1])}`);
    assert.strictEqual(records.length, 1);
    assert.deepStrictEqual([records[0].key, records[0].valueBase64, records[0].headers],
      ['changed', 'CAESAf8=', [{ key: 'source', value: 'test' }, { key: 'id', valueBase64: 'AP8=' }, { key: 'none', value: null }]]);
    await page.locator('.written a').click();
    await shownRecords(page, 1);
  });
  await rest('DELETE', '/v1/topics/resting');
}

/** A record lies over the list there: below it nobody would find it. */
async function recordOnPhone(page) {
  await check('a record on a phone', async () => {
    await go(page, '#/topics/orders/records');
    await page.waitForTimeout(500);
    await records(page);
    await rows(page).nth(2).click();
    const { top, bottom } = await page.locator('.inspector').evaluate((element) => element.getBoundingClientRect().toJSON());
    assert.ok(top >= 0 && top < PHONE.height / 2 && bottom <= PHONE.height + 1, `from ${top} to ${bottom}`);
    await shot(page, 'record-phone');
    await page.getByRole('button', { name: 'Close the record' }).click();
    assert.ok(await page.locator('.inspector').isHidden());
  });
}

async function records(page) {
  await page.getByLabel('Filter').fill('$.customer.country == "PL" && $.amount > 100');
  await page.getByRole('button', { name: 'Read' }).click();
  await page.waitForFunction(() => document.querySelectorAll('.record').length >= 14);
  await page.getByRole('button', { name: 'Pause' }).click();
  await page.waitForTimeout(1_200);
  if (page.viewportSize().width < DESK.width) return;
  await rows(page).nth(2).click();
  for (const name of ['order', 'name', 'amount']) await page.getByRole('button', { name: `"${name}"` }).click();
}

module.exports = { produce, tail, resting, records, recordOnPhone };
