// SPDX-License-Identifier: Apache-2.0
// Drives the console and sluice.js through a proxy: node proxied.cjs https://HOST:PORT/PREFIX IMAGES
// BehindNginxIT creates the user and the topic. One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const { base, outcome, complaints, check, expecting, launch, open, go } = require('./session.cjs');
const { tour } = require('./tour.cjs');

/** Runs in the page. @param {string} node @returns {Promise<string>} the value that was read */
async function roundTrip(node) {
  const { produce, subscribe } = await import(`${node}/sluice.js`);
  await produce(node, 'orders', [{ value: 'from sluice.js' }]);
  const records = subscribe(node, { topic: 'orders', from: 'earliest', limit: 1, retries: 3 });
  return (await records.next()).value.value;
}

/** Runs in the page. The stream stays open, so a proxy that buffers it delivers nothing. @param {string} node @returns {Promise<string>} */
function firstEvent(node) {
  const events = new EventSource(`${node}/v1/topics/orders/stream?from=earliest`);
  return new Promise((resolve, reject) => {
    events.onmessage = ({ data }) => resolve(JSON.parse(data).value);
    events.onerror = () => reject(new Error('the stream failed'));
  }).finally(() => events.close());
}

/** @param {any} page */
async function checks(page) {
  await check('a user logs in, and the cookies are for HTTPS only', async () => {
    await page.getByLabel('User').fill('ann');
    await page.getByLabel('Password').fill('sesame');
    await page.keyboard.press('Enter');
    await page.locator('#user', { hasText: 'ann' }).waitFor();
    const cookies = await page.context().cookies();
    assert.deepStrictEqual(cookies.map((/** @type {any} */ cookie) => cookie.secure), [true, true]);
  });
  await check('sluice.js writes and reads', async () => assert.strictEqual(await page.evaluate(roundTrip, base), 'from sluice.js'));
  await check('server-sent events arrive at once', async () => assert.strictEqual(await page.evaluate(firstEvent, base), 'from sluice.js'));
  await check('the console shows live records', async () => {
    const socket = page.waitForEvent('websocket');
    await go(page, '#/topics/orders/records');
    assert.ok((await socket).url().startsWith(`${base.replace('https', 'wss')}/v1/subscribe`));
    await page.getByText('from sluice.js').waitFor();
    await page.request.post(`${base}/v1/topics/orders/records`, { data: { value: 'written meanwhile' } });
    await page.getByText('written meanwhile').waitFor();
  });
  await check('every page opens', async () => {
    expecting(/401|HTTP Authentication failed|status of 404/);
    const outside = [];
    page.on('request', (/** @type {any} */ request) => request.url().startsWith(`${base}/`) || outside.push(request.url()));
    await tour(page, { topic: 'orders', group: 'none', queue: 'none' });
    assert.deepStrictEqual(outside, []);
  });
  await check('a logout ends copies of the cookies', async () => {
    const copies = await page.context().cookies();
    await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Log out' }).click()]);
    await page.locator('#login form').waitFor();
    await page.context().addCookies(copies);
    assert.strictEqual((await page.request.get(`${base}/v1/session`)).status(), 401);
  });
  // the proxy has nothing outside the prefix, so the browser would report such a request
  await check('the browser reported no other errors', () => assert.deepStrictEqual(complaints, []));
}

async function main() {
  const browser = await launch();
  try {
    expecting(/401|HTTP Authentication failed/);
    // the test's own authority has signed the proxy's certificate
    await checks(await open(browser, { ignoreHTTPSErrors: true }));
  } finally {
    await browser.close();
  }
  process.exitCode = outcome.failures ? 1 : 0;
}

main().catch((error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
