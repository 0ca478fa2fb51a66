// SPDX-License-Identifier: Apache-2.0
// Drives the console of a node with HTTPS, logins and ACLs: node secured.cjs https://HOST:PORT IMAGES
// BrowserSecurityIT creates the users and topics, and serves short-lived tokens at the address in TOKENS. One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const { base, PHONE, outcome, complaints, check, eventually, expecting, launch, open, shot, go, heading, told } = require('./session.cjs');
const { access, hostileNames } = require('./access.cjs');
const { tour, tabThrough } = require('./tour.cjs');

const UNKNOWN_USER = /401|HTTP Authentication failed/;
const PASSWORD = 'correct horse';

/** REST with the cookie of a page. @param {any} page @param {string} method @param {string} path @param {unknown} [data] */
async function rest(page, method, path, data) {
  const response = await page.request.fetch(base + path, { method, data });
  assert.ok(response.ok(), `${method} ${path}: ${await response.text()}`);
  return response.status() === 204 ? null : response.json();
}

/** @param {any} page @param {string} user */
async function logIn(page, user, password = PASSWORD) {
  await page.getByLabel('User').fill(user);
  await page.getByLabel('Password').fill(password);
  await page.keyboard.press('Enter');
  if (password === PASSWORD) await page.locator('#user', { hasText: user }).waitFor();
}

/** @param {any} locator @param {string[]} texts */
const shows = (locator, texts) => eventually(async () => assert.deepStrictEqual(await locator.allInnerTexts(), texts));

async function login(/** @type {any} */ page) {
  await check('a wrong password is refused', async () => {
    assert.ok(await page.locator('main').isHidden());
    await logIn(page, 'admin', 'wrong');
    assert.strictEqual(await told(page.locator('#login .problem')), 'Invalid user name or password.');
    await shot(page, 'login');
  });
  await check('a login leads to the requested page, and scripts cannot read the cookie', async () => {
    await go(page, '#/topics');
    await logIn(page, 'admin');
    await shows(page.locator('tbody td:first-child'), ['dlq.billing', 'invoices', 'orders']);
    assert.strictEqual(await page.evaluate(() => document.cookie), '');
  });
  await check('open ports are shown in a banner', async () => {
    assert.ok(await page.locator('#exposure').isHidden());
    // tests listen on loopback only, so the answer is replaced
    const json = { ...await rest(page, 'GET', '/v1/session'), exposure: { level: 'public', addresses: ['kafka=0.0.0.0:9092'] } };
    await page.route('**/v1/session', (/** @type {any} */ route) => route.fulfill({ json }));
    assert.match(await told(page.locator('#exposure[data-level=public]')), /public address.*kafka=0.0.0.0:9092.*sluice security init/);
    await shot(page, 'banner');
    await page.unrouteAll({ behavior: 'wait' });
  });
}

/** @param {any} page @param {any} admin */
async function fewRights(page, admin) {
  await check('a reader sees one topic, and nothing to change it with', async () => {
    await logIn(page, 'reader');
    assert.doesNotMatch(await told(page.locator('.node')), /leads|version/);
    await page.getByText('Disks, backups and connectors were not checked').waitFor();
    await shot(page, 'cluster-reader');
    await go(page, '#/topics');
    await heading(page, 'Topics');
    await shows(page.locator('tbody td:first-child'), ['orders']);
    assert.ok(await page.getByRole('button', { name: 'New topic' }).isHidden());
    await go(page, '#/topics/orders/produce');
    await shows(page.locator('.tabs a:visible'), ['Records', 'Partitions', 'Consumers']);
    await shows(page.locator('.info:visible'), ['You need the right WRITE on this topic.']);
    await go(page, '#/topics/invoices');
    await shows(page.locator('.info:visible'), ['The topic "invoices" does not exist, or you have no rights on it.']);
  });
  await check('a reader can open every page, and is told which right is missing', async () => {
    expecting(new RegExp(`${UNKNOWN_USER.source}|status of 403`));
    await tour(page, { topic: 'orders', group: 'billing', queue: 'billing' }, (name) => name === 'acls' && shows(page.locator('.info:visible'), ['You need the right DESCRIBE on the cluster to see this.']));
    await shows(page.locator('.health h2'), ['All that you may see is healthy']);
  });
  await check('when the session expires, a new login continues with the live records', async () => {
    await eventually(async () => rest(page, 'POST', '/v1/session', { token: await (await fetch(process.env.TOKENS)).text() }));
    await go(page, '#/topics/orders/records');
    assert.match(await told(page.locator('#login .note')), /session has ended/);
    await rest(admin, 'POST', '/v1/topics/orders/records', [{ value: 'written meanwhile' }]);
    await logIn(page, 'reader');
    await shows(page.getByText('written meanwhile'), ['written meanwhile']);
  });
  await check('a failed log-out says so, and logging out leaves no cookie and no data', async () => {
    await page.route(/\/v1\/session$/, (/** @type {any} */ route) =>
      (route.request().method() === 'DELETE' ? route.fulfill({ status: 403, json: {} }) : route.continue()));
    await page.getByRole('button', { name: 'Log out' }).click();
    await page.getByText('The log-out has failed.').waitFor();
    await page.unrouteAll({ behavior: 'wait' });
    await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Log out' }).click()]);
    await page.getByLabel('Password').waitFor();
    assert.deepStrictEqual(await page.context().cookies(), []);
    assert.doesNotMatch(await page.content(), /written meanwhile/);
  });
}

/** Of 12 records one is rejected, two are released and three stay in delivery. */
async function work(/** @type {any} */ page) {
  const lease = () => rest(page, 'POST', '/v1/queues/billing/lease', { topics: ['invoices'], max: 6, lock: 600_000 });
  await rest(page, 'POST', '/v1/topics/invoices/records', Array.from({ length: 12 }, (_, i) => ({ partition: 0, key: `eu-${i}`, value: JSON.stringify({ invoice: 4711 + i, amount: -120.5 }) })));
  const records = await eventually(async () => {
    const leased = (await lease()).records;
    assert.strictEqual(leased.length, 6);
    return leased;
  });
  await rest(page, 'POST', '/v1/queues/billing/acks', { lease: records[0].lease, topic: 'invoices', partition: 0, reject: [[0, 0], [3, 3]], release: [[1, 2]],
    delay: 3_600_000 });
}

async function queue(/** @type {any} */ page) {
  const figures = page.locator('.facts').first().locator('dd');
  await check('a share group opens as a queue, with what waits, is in delivery, has failed and is delayed', async () => {
    await work(page);
    await go(page, '#/groups');
    await page.locator('tr', { hasText: 'share' }).getByRole('link', { name: 'billing' }).click();
    await shows(figures, ['8', '2', '2', '2']);
  });
  await check('a dead letter can be inspected; those of other groups are not listed', async () => {
    await rest(page, 'POST', '/v1/topics/dlq.billing/records', [{ value: 'foreign', headers: { '__dlq.errors.group': 'other' } }]);
    await page.reload();
    await page.getByRole('button', { name: 'invoices-0, offset 0' }).click();
    assert.match(await told(page.locator('.inspector')), /4711/);
    await page.getByText('2 dead letters in').waitFor();
  });
  await check('dead letters show their keys and values, and are sent back together', async () => {
    assert.deepStrictEqual((await page.locator('.letters td.excerpt').allInnerTexts()).sort(), ['eu-0', 'eu-3', '{"invoice":4711,"amount":-120.5}', '{"invoice":4714,"amount":-120.5}']);
    await page.getByLabel('Choose all shown').check();
    await page.getByRole('button', { name: 'Send 2 back…' }).click();
    let requests = 0;
    expecting(new RegExp(`${UNKNOWN_USER.source}|status of 403`));
    await page.route('**/redrive', (/** @type {any} */ route) => (!route.request().postDataJSON().validateOnly && ++requests === 2 ? route.fulfill({ status: 403, json: { detail: 'Not now.' } }) : route.continue()));
    await page.locator('dialog').getByRole('button', { name: 'Send back' }).click();
    await shows(page.locator('dialog :is([role=status], .problem)'), ['1 sent.', 'Not now.']);
    await page.locator('dialog').getByRole('button', { name: 'Send back' }).click();
    await shows(figures, ['10', '2', '2', '2']);
    expecting(UNKNOWN_USER);
    assert.deepStrictEqual((await rest(page, 'GET', '/v1/topics/invoices/partitions/0/records?offset=12')).records, []);
    await page.reload();
    await shows(page.locator('.letters tbody td:first-child'), ['sent', 'sent']);
    await page.getByRole('button', { name: 'invoices-0, offset 0' }).click();
    await page.evaluate(() => scrollTo(0, 0));
    await shot(page, 'queue');
  });
  await check('the queue fits on a phone', async () => {
    await page.getByLabel('Close the record').click();
    await page.setViewportSize(PHONE);
    await page.waitForFunction(() => document.documentElement.scrollWidth <= innerWidth);
    await shot(page, 'queue-phone');
  });
}

async function main() {
  const browser = await launch();
  try {
    expecting(UNKNOWN_USER);
    // the test's own authority has signed the node's certificate
    const admin = await open(browser, { ignoreHTTPSErrors: true });
    await login(admin);
    await fewRights(await open(browser, { ignoreHTTPSErrors: true, colorScheme: 'dark', viewport: PHONE }), admin);
    const client = await browser.newContext({ ignoreHTTPSErrors: true });
    await access(admin, client);
    await queue(admin);
    await check('Tab reaches every control of every page', () => tour(admin, { topic: 'invoices', group: 'billing', queue: 'billing' }, (name) => tabThrough(admin, name)));
    await check('markup, overrides and long words stay visible text on every page, also on a phone', async () => {
      const names = await hostileNames((method, path, body) => rest(admin, method, path, body), client);
      await go(admin, '#/groups?search=img');
      await admin.getByText('2 groups.').waitFor();
      await tour(admin, names, (name) => ['map', 'groups', 'users', 'acls', 'quotas', 'denials', 'cluster'].includes(name) && admin.locator('main').getByText('<img src=x>⟨U+202E⟩www').first().waitFor());
    });
    await check('the browser reported no other errors', () => assert.deepStrictEqual(complaints, []));
  } finally {
    await browser.close();
  }
  process.exitCode = outcome.failures ? 1 : 0;
}

main().catch((error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
