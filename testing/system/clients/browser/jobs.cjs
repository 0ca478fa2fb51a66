// SPDX-License-Identifier: Apache-2.0
// Shows the queue of BrowserOneNodeIT's share consumer, and an example's page: node jobs.cjs http://HOST:PORT IMAGES
// One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const { once } = require('node:events');
const { createServer } = require('node:http');
const { outcome, complaints, check, rest, eventually, go, launch, open } = require('./session.cjs');

/** @param {any} page */
async function queue(page) {
  await check("the queue of Kafka's share consumer shows its member and its jobs", async () => {
    await go(page, '#/queues/printers');
    const figures = page.locator('.facts').first().locator('dd');
    await eventually(async () => assert.deepStrictEqual(await figures.allInnerTexts(), ['1', '0', '1', '1']));
    await page.locator('td', { hasText: 'printer-1' }).first().waitFor();
  });
  await check('a job that waits for its retry can be inspected', async () => {
    await page.getByRole('link', { name: 'prints-0, offset 1' }).click();
    await page.locator('.record', { hasText: 'jammed' }).waitFor();
  });
}

/** Opens a dialog, waits for its texts, and cancels it. @param {any} page @param {string} button */
async function asks(page, button, ...texts) {
  await page.getByRole('button', { name: button, exact: true }).click();
  for (const text of texts) await page.getByRole('dialog').getByText(text).waitFor();
  await page.keyboard.press('Escape');
}

/** @param {any} page */
async function deleting(page) {
  await check('what depends on records is named before they are deleted', async () => {
    await rest('POST', '/v1/groups/archive/offsets', { topic: 'prints', to: 'earliest' });
    await eventually(async () => assert.strictEqual((await rest('GET', '/v1/overview/groups?topic=prints')).total, 2));
    const readers = 'It is read by the group archive (2 unread records), the queue printers (1 unread record).';
    await go(page, '#/topics/prints/settings');
    await asks(page, 'Delete topic…', readers);
    await asks(page, 'Delete records…', readers);
    for (const [setting, loss] of [['retention.ms', '2 records older'], ['retention.bytes', '1 partition above 7 B']]) {
      await page.getByRole('button', { name: `Change ${setting}`, exact: true }).click();
      await page.locator('dialog [name=value]').fill('7');
      await asks(page, 'Save', loss, readers);
    }
    assert.deepStrictEqual((await rest('GET', '/v1/topics/prints')).configs, {});
    await go(page, '#/groups/archive');
    await asks(page, 'Delete group…', 'It has 2 unread records.');
  });
  await check('a dialog says whose dead letters a topic keeps, and which readers it could not check', async () => {
    await page.route(/\/v1\/overview\/(groups\?.*topic=|topics\?.*names=)/, async (/** @type {any} */ route) => {
      const json = await (await route.fetch()).json();
      if (json.groups) json.missing = [2];
      else json.topics[0].deadLettersOf = ['scanners'];
      await route.fulfill({ json });
    });
    await go(page, '#/topics/prints/settings');
    await asks(page, 'Delete topic…', 'It keeps the dead letters of scanners.',
      'The groups of node 2 could not be checked.');
    await page.unrouteAll({ behavior: 'wait' });
  });
  await check('a topic names its damaged offsets', async () => {
    // Real damage would stay on the node, which other tests share.
    const range = { topic: 'prints', partition: 0, firstOffset: 0, lastOffset: 1, state: 'no-good-copy' };
    await page.route(/\/v1\/scrub$/, async (/** @type {any} */ route) => {
      const json = await (await route.fetch()).json();
      json.nodes[0].damage.push(range);
      await route.fulfill({ json });
    });
    await go(page, '#/topics/prints/partitions');
    await page.locator('.problem', { hasText: 'Damaged: partition 0 on node 1, offsets 0-1.' }).waitFor();
    await page.unrouteAll({ behavior: 'wait' });
  });
}

/** @param {any} browser */
async function example(browser) {
  const html = process.env.EXAMPLE.replaceAll('http://127.0.0.1:8080', process.argv[2]);
  const server = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(html));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  await check("an example's page says that its topic is missing", async () => {
    const page = await browser.newPage();
    await page.goto(`http://127.0.0.1:${/** @type {any} */ (server.address()).port}/`);
    await eventually(async () => assert.match(await page.locator('body').innerText(), /greetings.* does not exist/));
  });
}

async function main() {
  const browser = await launch();
  try {
    const page = await open(browser, {});
    await queue(page);
    await deleting(page);
    await check('the browser reported no errors', () => assert.deepStrictEqual(complaints, []));
    await example(browser);
  } finally {
    await browser.close();
  }
}

main().then(() => process.exit(outcome.failures ? 1 : 0), (error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
