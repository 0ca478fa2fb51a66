// SPDX-License-Identifier: Apache-2.0
// Leaves each page of the console while its action waits for the node: node leaving.cjs http://HOST:PORT IMAGES
// One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const { outcome, complaints, check, rest, eventually, expecting, launch, open, go, heading } = require('./session.cjs');

const SCHEMA = '"int"';

/** @type {any} */
let page;
const button = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true });
const control = (/** @type {string} */ name) => page.locator(`[name=${name}]`);

/**
 * Clicks a button, and lets its request through only when the user is on another page. The user must stay there.
 * @param {string} name of the button
 * @param {string} method of the request
 * @param {RegExp} path of the request
 */
async function leaveAfter(name, method, path) {
  const isMeant = (/** @type {any} */ request) => request.method() === method && path.test(request.url());
  let release = () => {};
  const released = new Promise((resolve) => (release = () => resolve(null)));
  await page.route(path, async (/** @type {any} */ route) => {
    if (isMeant(route.request())) await released;
    await route.continue();
  });
  const clicked = await button(name).elementHandle();
  const [request] = await Promise.all([page.waitForRequest(isMeant), clicked.click()]);
  await go(page, '#/');
  await heading(page, 'Cluster');
  release();
  const response = await request.response();
  assert.ok(response.ok(), `${request.url()}: ${response.status()}`);
  await page.unrouteAll({ behavior: 'wait' });
  // a form enables its button when its work has ended; other actions end before the page's next request is answered
  await page.waitForFunction((/** @type {any} */ element) => !element.disabled, clicked);
  await page.evaluate(() => fetch('v1/session').then((answer) => answer.text()));
  assert.deepStrictEqual([new URL(page.url()).hash, await page.locator('dialog').count()], ['#/', 0]);
}

async function creating() {
  await check('a topic is created', async () => {
    await go(page, '#/topics');
    await button('New topic').click();
    await control('name').fill('orders');
    await leaveAfter('Create topic', 'POST', /v1\/topics$/);
  });
  await check('a queue is created', async () => {
    await go(page, '#/groups');
    await button('New queue').click();
    await control('name').fill('jobs');
    await leaveAfter('Create queue', 'PATCH', /v1\/queues\/jobs$/);
  });
  await check('a schema is registered', async () => {
    await go(page, '#/new-subject');
    await control('subject').fill('orders-value');
    await control('schema').fill(SCHEMA);
    await leaveAfter('Register', 'POST', /subjects\/orders-value\/versions$/);
  });
}

async function reading() {
  await check('a record is read to be sent again', async () => {
    await eventually(() => rest('POST', '/v1/topics/orders/records?value=schema', [{ value: 7 }]));
    await go(page, '#/topics/orders/records');
    await page.locator('.subjects a').waitFor();
    await page.locator('.record').first().getByText('7', { exact: true }).click();
    await leaveAfter('Send again…', 'GET', /records\?.*value=base64&isolation/);
  });
  await check('a level is read to be changed', async () => {
    await go(page, '#/schemas');
    await leaveAfter('Global level…', 'GET', /config\?defaultToGlobal/);
  });
}

async function deleting() {
  await check('a subject is deleted', async () => {
    await go(page, '#/schemas/orders-value');
    await button('Delete…').click();
    await page.getByLabel('Permanently').check();
    await control('confirmation').fill('orders-value');
    await leaveAfter('Delete', 'DELETE', /subjects\/orders-value\/versions\/1$/);
  });
  await check('a group is deleted', async () => {
    await eventually(() => rest('POST', '/v1/groups/nightly/offsets', { topic: 'orders', to: 'latest' }));
    await go(page, '#/groups/nightly');
    await button('Delete group…').click();
    await control('confirmation').fill('nightly');
    await leaveAfter('Delete group', 'DELETE', /v1\/groups\/nightly$/);
  });
  await check('a topic is deleted', async () => {
    await go(page, '#/topics/orders/settings');
    await button('Delete topic…').click();
    await control('confirmation').fill('orders');
    await leaveAfter('Delete topic', 'DELETE', /v1\/topics\/orders$/);
  });
}

const changing = () => check('the address has changed, and the page not yet', async () => {
  await page.evaluate(async (/** @type {string} */ file) => {
    const { goFrom } = await import(file);
    location.hash = '#/topics';
    goFrom(document.querySelector('main h1'), '#/groups');
  }, '/console/navigation.js');
  assert.strictEqual(await page.evaluate(() => location.hash), '#/topics');
});

async function main() {
  const browser = await launch();
  try {
    // what a page has read is polled once more after it is left
    expecting(/status of 404/);
    page = await open(browser);
    await creating();
    await reading();
    await deleting();
    await changing();
    await check('the browser reported no other errors', () => assert.deepStrictEqual(complaints, []));
  } finally {
    await browser.close();
  }
}

main().then(() => process.exit(outcome.failures ? 1 : 0), (error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
