// SPDX-License-Identifier: Apache-2.0
// Drives the console through a proxy that strips a path prefix: node large.cjs http://HOST:PORT IMAGES
// BrowserLargeClusterIT creates 200 topics that sort before emails, ledger and orders, and the group "..", and leaves a transaction open in ledger. One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const fs = require('node:fs');
const { proxy } = require('./prefix.cjs');
const { outcome, complaints, check, rest, eventually, launch, open, go, heading, told } = require('./session.cjs');

const PAGE = 200;

/** @param {any} locator @param {string[]} texts */
const shows = (locator, texts) => eventually(async () => assert.deepStrictEqual(await locator.allTextContents(), texts));
const names = (/** @type {any} */ page) => page.locator('tbody td:first-child');
const fact = (/** @type {any} */ page, /** @type {string} */ name) => page.locator('.facts div', { hasText: name }).locator('dd');
const press = (/** @type {any} */ page, /** @type {string} */ name) => page.getByRole('button', { name, exact: true }).click();

async function fill() {
  await rest('POST', '/v1/topics/orders/records', ['old', 'newer', 'newest'].map((value) => ({ key: 'k', value, partition: 1 })));
  await rest('POST', '/v1/topics/ledger/records', [{ value: 'held back', partition: 1 }]);
  // the last hour has 400 records of each partition, so a page of 500 must merge them
  const sent = (/** @type {number} */ i) => Date.now() - (i < 400 ? 7_200_000 : 60_000) + i * 10;
  await rest('POST', '/v1/topics/emails/records', Array.from({ length: 1200 }, (_, i) => ({ value: `mail ${i}`, partition: i % 2, timestamp: sent(i) })));
  await eventually(() => rest('POST', '/v1/groups/reports/offsets', { topic: 'orders', to: 'earliest' }));
  for (let i = 0; i < PAGE; i += 20) await Promise.all(Array.from({ length: 20 }, (_, j) => rest('POST', `/v1/groups/app.${i + j}/offsets`, { topic: 'app.0', to: 'latest' })));
}

async function cluster(/** @type {any} */ page) {
  await check('the figures cover all topics, and topics in trouble come first', async () => {
    await shows(fact(page, 'Records'), ['1,205']);
    // one node has no outage: its answer is altered on the way to the page
    const troubled = ['orders', ...Array.from({ length: 25 }, (_, i) => `app.${100 + i}`)];
    await page.route(/\/v1\/cluster\?/, async (/** @type {any} */ route) => {
      const json = await (await route.fetch()).json();
      Object.assign(json.totals, { leaderless: 2, counted: json.totals.partitions - 2, troubled });
      await route.fulfill({ json });
    });
    await shows(names(page), troubled.slice(0, 25));
    assert.deepStrictEqual([await fact(page, 'Without leader').innerText(), await fact(page, 'Records').innerText()], ['2', '≥ 1,205']);
    await press(page, 'Next');
    await shows(names(page).first(), ['app.124']);
    await press(page, 'Next');
    await shows(names(page).first(), ['app.143']);
    await page.unrouteAll({ behavior: 'wait' });
  });
}

async function topics(/** @type {any} */ page) {
  await check('the list of topics has pages, and its search covers all of them', async () => {
    await go(page, '#/topics');
    await heading(page, 'Topics');
    await press(page, 'Next');
    await page.getByText('101 to 200 of 203 topics.').waitFor();
    await press(page, 'Next');
    await shows(names(page), ['emails', 'ledger', 'orders']);
    await page.getByRole('button', { name: /^Records/ }).click();
    await page.reload();
    await shows(names(page).first(), ['emails']);
    await page.getByLabel('Internal topics').check();
    await page.getByLabel('Topics by name').fill('__consumer');
    await shows(names(page), ['__consumer_offsets']);
    await page.getByLabel('Topics by name').fill('Orders');
    await shows(names(page), ['orders']);
  });
  await check('a topic beyond the first page has its partitions, and a missing one is told', async () => {
    await go(page, '#/topics/nosuch');
    await page.getByText('The topic "nosuch" does not exist.').waitFor();
    await go(page, '#/topics/orders/partitions');
    await shows(names(page), ['0', '1']);
  });
  await check('many partitions have pages, and a column sorts them all', async () => {
    await rest('POST', '/v1/topics', { name: 'wide', partitions: PAGE + 1 });
    await go(page, '#/topics/wide/partitions');
    await press(page, 'Next');
    await shows(names(page), [String(PAGE)]);
    await page.getByRole('button', { name: /^Partition\b/ }).click();
    await shows(names(page), ['0']);
    await go(page, '#/');
    await rest('DELETE', '/v1/topics/wide');
  });
}

async function records(/** @type {any} */ page) {
  await check('a download is in the order of the offsets, although the newest record is shown first', async () => {
    await go(page, '#/topics/orders/records');
    await shows(page.locator('.record td:last-child'), ['newest', 'newer', 'old']);
    const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Download')]);
    assert.deepStrictEqual(fs.readFileSync(await file.path(), 'utf8').trim().split('\n').map((line) => JSON.parse(line).value), ['old', 'newer', 'newest']);
  });
  await check('records behind an open transaction are counted, and can be shown', async () => {
    await go(page, '#/topics/ledger/records');
    await page.getByText('2 offsets of partition 1 wait behind an open transaction.').waitFor();
    await press(page, 'Show them');
    await shows(page.locator('.record td:last-child'), ['held back', 'not committed']);
    assert.ok(await page.getByLabel('read_uncommitted').isChecked());
  });
  await check('pages from a time on have the earliest records of all partitions', async () => {
    await go(page, '#/topics/emails/records');
    await heading(page, 'emails');
    await page.getByLabel('Start at').selectOption('hour');
    const note = page.getByText('partitions are read in turn');
    const values = page.locator('.record td:last-child');
    const mails = (/** @type {number} */ from, /** @type {number} */ length) => Array.from({ length }, (_, i) => `mail ${from + i}`);
    await page.getByText('paused: the page is full').waitFor();
    await shows(values, mails(400, 500));
    assert.ok(await note.isHidden());
    await press(page, 'Next 500 records');
    await shows(values, mails(900, 300));
    await page.getByLabel('Partition').selectOption('1');
    await page.getByLabel('Start at').selectOption('earliest');
    await page.getByText('paused: the page is full').waitFor();
    assert.ok(await note.isHidden());
  });
}

async function groups(/** @type {any} */ page) {
  await check('a group beyond the first page is found, listed at its topic, and reset', async () => {
    await go(page, '#/groups');
    await page.getByLabel('Groups by name').fill('REPORT');
    await shows(names(page), ['reports']);
    await go(page, '#/topics/orders/consumers');
    await heading(page, 'orders');
    await page.getByRole('link', { name: 'reports' }).click();
    await press(page, 'Reset offsets…');
    await shows(page.locator('dialog [name=partition] option'), ['all', '0', '1']);
  });
  await check('a group named .. points to the command line', async () => {
    await go(page, '#/groups/..');
    await heading(page, '..');
    await press(page, 'Reset offsets…');
    assert.match(await told(page.locator('dialog .problem').first()), /command line/);
  });
}

async function queues(/** @type {any} */ page) {
  await check('a queue is created with its start position and its dead-letter topic', async () => {
    await go(page, '#/groups');
    await press(page, 'New queue');
    await page.locator('dialog [name=name]').fill('mailer');
    await page.getByLabel('Dead-letter topic').fill('dlq.mailer');
    await press(page, 'Create queue');
    await heading(page, 'mailer');
    assert.deepStrictEqual((await rest('GET', '/v1/queues/mailer')).configs,
      { 'share.auto.offset.reset': 'earliest', 'errors.deadletterqueue.topic.name': 'dlq.mailer' });
  });
  await check('a setting of a queue is changed', async () => {
    await press(page, 'Change share.delivery.count.limit');
    await page.locator('dialog [name=value]').fill('3');
    await page.keyboard.press('Enter');
    await page.locator('tr', { hasText: 'share.delivery.count.limit' }).getByText('this queue').waitFor();
    assert.strictEqual((await rest('GET', '/v1/queues/mailer')).deliveryLimit, 3);
  });
  await check('a queue is listed with its waiting records, in Groups and at its topic', async () => {
    await eventually(async () => assert.strictEqual((await rest('POST', '/v1/queues/mailer/lease', { topics: ['emails'], max: 1, lock: 60_000 })).records.length, 1));
    const row = page.locator('tr', { hasText: 'mailer' }).filter({ hasText: '1,199 waiting' });
    await go(page, '#/topics/emails/consumers');
    await row.waitFor();
    await go(page, '#/groups');
    await page.getByLabel('Groups by name').fill('mail');
    await row.waitFor();
  });
}

async function overview(/** @type {any} */ page) {
  await check('the map of many topics shows the neighbours of one, and finds the others', async () => {
    await go(page, '#/map');
    await page.getByText('The neighbours of app.0').waitFor();
    await page.locator('.box', { hasText: 'and 191 more' }).waitFor();
    await page.getByLabel('Find on the map').fill('app.');
    await page.getByText('There are more. Type more of the name.').waitFor();
    await page.getByLabel('Find on the map').fill('REPORTS');
    await page.locator('.chips a', { hasText: 'reports' }).click();
    await shows(page.locator('.box[aria-current] .name, .box[data-kind=topic] .name'), ['orders', 'reports']);
  });
  await check('a hanging transaction is shown, and its abort names its place', async () => {
    // a real one needs a faulty client and 15 minutes
    const place = { topic: 'ledger', partition: 0, startOffset: 7 };
    await page.route(/\/v1\/transactions\?/, async (/** @type {any} */ route) => route.fulfill({ json: { ...await (await route.fetch()).json(), hanging: [{ ...place, producerId: 1, started: 0 }] } }));
    await page.route(/abort-hanging/, (/** @type {any} */ route) => route.fulfill({ status: 204 }));
    await go(page, '#/transactions');
    await page.getByRole('region', { name: 'Hanging transactions' }).getByRole('button', { name: 'Abort…' }).click();
    const [request] = await Promise.all([page.waitForRequest(/abort-hanging/), press(page, 'Abort')]);
    assert.deepStrictEqual(request.postDataJSON(), place);
    await page.waitForSelector('dialog', { state: 'detached' });
    await page.unrouteAll({ behavior: 'wait' });
  });
  await check('an open transaction is listed, and aborted', async () => {
    await go(page, '#/transactions');
    const row = page.locator('tbody tr', { hasText: 'ledger 1' });
    await row.getByRole('button', { name: 'Abort…' }).click();
    await press(page, 'Abort');
    await page.getByText('No transaction is open.').waitFor();
    await go(page, '#/topics/ledger/records');
    await shows(page.locator('.record td:last-child'), ['held back']);
  });
}

async function main() {
  const [browser, address] = await Promise.all([launch(), proxy(), fill()]);
  try {
    const page = await open(browser, {}, address);
    for (const part of [cluster, topics, records, groups, queues, overview]) await part(page);
    await check('the browser had nothing to complain of', () => assert.deepStrictEqual(complaints, []));
  } finally {
    await browser.close();
  }
  // the proxy would keep the process
  process.exit(outcome.failures ? 1 : 0);
}

main().catch((error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
