// SPDX-License-Identifier: Apache-2.0
// Shows the queue of BrowserOneNodeIT's share consumer, and an example's page: node jobs.cjs http://HOST:PORT IMAGES
// One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const { once } = require('node:events');
const { createServer } = require('node:http');
const { outcome, complaints, check, eventually, go, launch, open } = require('./session.cjs');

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
    await queue(await open(browser, {}));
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
