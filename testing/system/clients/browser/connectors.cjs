// SPDX-License-Identifier: Apache-2.0
// Creates, breaks, repairs and deletes a connector in the console, under a path prefix: FOLDER=DIR node connectors.cjs http://HOST:PORT IMAGES
// BrowserConnectorsIT installs the test plugin, whose sink writes into FOLDER. One line a check; it ends at the first that fails, with exit code 1.
'use strict';
const assert = require('node:assert');
const fs = require('node:fs');
const path = require('node:path');
const { proxy } = require('./prefix.cjs');
const { images, DESK, PHONE, outcome, complaints, check, rest, eventually, expecting, launch, open, go, heading, told, tabTo } = require('./session.cjs');

const NAME = '<b>orders & co';
const CONFIG = `/connect/connectors/${encodeURIComponent(NAME)}/config`;
const FILE = path.join(process.env.FOLDER, 'orders.txt');
const NO_FILE = path.join(process.env.FOLDER, 'missing', '<img src=x>');
const SECRET = 'open-sesame-4711';
const POSTGRES = 'io.debezium.connector.postgresql.PostgresConnector';
const REFRESH_MS = 400;

/** @type {any} */
let page;
/** @type {string[]} */
const requested = [];

/** @param {any} locator @param {string[]} texts */
const shows = (locator, texts) => eventually(async () => assert.deepStrictEqual(await locator.allInnerTexts(), texts));
const press = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true }).click();
const follow = (/** @type {string} */ name) => page.locator('main').getByRole('link', { name, exact: true }).click();
const input = (/** @type {string} */ name) => page.getByLabel(name, { exact: true });
const becomes = (/** @type {string} */ state) => shows(page.locator('.titled .status'), [state]);
const focused = () => page.evaluate(() => document.activeElement.getAttribute('name'));

/** Alters the answers of a route on their way to the page. @param {string} route @param {(json: any) => void} change */
const altering = (route, change) => page.route(`**/${route}`, async (/** @type {any} */ request) => {
  const json = await (await request.fetch()).json();
  change(json);
  await request.fulfill({ json });
});

/** The page on a phone, where it must fit, and on a desk. @param {string} name */
async function pictures(name) {
  await page.evaluate(() => document.getElementById('said').replaceChildren());
  for (const [suffix, size] of [['-phone', PHONE], ['', DESK]]) {
    await page.setViewportSize(size);
    await page.screenshot({ path: path.join(images, `console-${name}${suffix}.png`) });
    const wider = await page.evaluate(() => [document.documentElement, ...document.querySelectorAll('.scroll')].filter((box) => box.scrollWidth > box.clientWidth).length);
    assert.strictEqual(wider, 0, `${name}${suffix} is wider than the screen`);
  }
}

/** @param {Record<string, string>} values */
async function change(values) {
  await follow('Settings');
  await page.getByText('Where the values go.').waitFor();
  for (const [name, value] of Object.entries(values)) await input(name).fill(value);
  await page.keyboard.press('Enter');
  await page.locator('.facts').waitFor();
}

/** @type {Record<string, () => Promise<void>>} */
const STEPS = {
  async 'other pages load no file of Connect'() {
    const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map((entry) => entry.name));
    assert.ok(loaded.some((/** @type {string} */ url) => url.endsWith('/main.js')));
    assert.deepStrictEqual(loaded.filter((/** @type {string} */ url) => url.includes('console/connect')), []);
  },

  async 'the empty list names the commands, and asks no worker'() {
    await page.keyboard.press('o');
    assert.match(await told(page.locator('.introduction')), /sluice connect install[^]*sluice connect create[^]*sluice mirror create/);
    await pictures('connectors-empty');
    assert.deepStrictEqual(requested.filter((url) => url.includes('/connect/')), []);
  },

  async 'the form waits for a worker that is down, and says why'() {
    await page.route('**/connect/connector-plugins', (/** @type {any} */ route) => route.fulfill({ status: 503, json: { error_code: 503, message: 'The Connect worker is starting.' } }), { times: 1 });
    // The sink for files needs no installed plugin.
    const withoutPlugins = { json: { warnings: [], nodes: [{ node: 1, plugins: [] }] } };
    await page.route('**/v1/connector-plugins', (/** @type {any} */ route) => route.fulfill(withoutPlugins),
      { times: 1 });
    await page.keyboard.press('n');
    await page.getByText('The Connect worker is starting. This page continues by itself.').waitFor();
    // the real one starts meanwhile
    await Promise.all([pictures('connector-waiting'), eventually(() => rest('GET', '/connect/connector-plugins'))]);
    await page.getByLabel('Plugin').waitFor();
    assert.strictEqual(await page.locator('[name=plugin] option[value$=FilesSinkConnector]').count(), 1);
    const installed = page.locator('[name=plugin] option:not([value$=FilesSinkConnector])');
    assert.deepStrictEqual(await installed.allTextContents(), ['Choose one', 'CountingSource', 'FileSink']);
  },

  async 'required settings come first, and the others are searched'() {
    await tabTo(page, '[name=plugin]');
    await page.keyboard.press('End');
    await shows(page.locator('.setting label'), ['name', 'topics', 'password', 'file']);
    assert.strictEqual(await page.locator('[aria-invalid]').count(), 0);
    for (const [name, value] of [['name', NAME], ['topics', 'orders'], ['password', SECRET]]) {
      await tabTo(page, `[name=${name}]`);
      await page.keyboard.type(value);
    }
    await tabTo(page, '[data-search]');
    await page.keyboard.type('tasks.max');
    await input('tasks.max').fill('many');
    await page.getByLabel('Search more settings').fill('consumer.override.max.poll.records');
    await press('Add a setting named "consumer.override.max.poll.records"');
    await page.keyboard.type('100');
    assert.strictEqual(await input('password').getAttribute('type'), 'password');
  },

  async 'errors stand beside their fields'() {
    await page.keyboard.press('Enter');
    const error = (/** @type {string} */ name) => told(page.locator('.setting', { has: input(name) }).locator('.refusal'));
    assert.match(await error('file'), /Missing required configuration "file"/);
    assert.match(await error('tasks.max'), /Not a number of type INT$/);
    assert.strictEqual(await focused(), 'file');
    const about = page.locator('.setting', { has: input('consumer.override.max.poll.records') }).locator('small');
    assert.match(await about.innerText(), /…$/);
    await pictures('connector-new');
    await press('more');
    assert.match(await about.innerText(), /\.$/);
  },

  async 'the connector is created, and shows its tasks'() {
    await input('file').fill(FILE);
    await input('tasks.max').fill('2');
    await page.keyboard.press('Enter');
    await heading(page, NAME);
    await eventually(() => assert.strictEqual(fs.readFileSync(FILE, 'utf8').trim(), '1\n2\n3'));
    await shows(page.locator('.facts dd'), ['sink', 'FileSink', '2 of 2', '1', '0']);
    await eventually(async () => assert.deepStrictEqual((await page.locator('tbody td.number').allInnerTexts()).sort(), ['0', '3']));
    assert.strictEqual((await rest('GET', CONFIG))['consumer.override.max.poll.records'], '100');
  },

  async 'it is paused, resumed and restarted'() {
    await press('Pause');
    await becomes('paused');
    await press('Resume');
    await becomes('running');
    await press('Restart');
    await shows(page.locator('tbody td.number'), ['0', '0']);
  },

  async 'a wrong setting breaks it, the cause is shown as text, and the secret stays'() {
    const { password } = await rest('GET', CONFIG);
    await change({ file: NO_FILE });
    // the old tasks may still take the first records
    await eventually(async () => {
      await rest('POST', '/v1/topics/orders/records', [{ value: '4' }]);
      assert.strictEqual(await page.locator('.titled .status').innerText(), 'failed');
    });
    await rest('POST', '/v1/topics/orders/records', [{ value: '5' }]);
    await shows(page.locator('main .problem:visible'), [`NoSuchFileException: ${NO_FILE}`]);
    assert.strictEqual(await page.locator('main b, main img').count(), 0);
    assert.strictEqual((await rest('GET', CONFIG)).password, password);
    await eventually(async () => assert.ok(Number(await page.locator('.plot', { hasText: 'Lag' }).locator('output').innerText()) > 0));
    await pictures('connector-failed');
  },

  async 'the first page and the map tell of the failure'() {
    await page.keyboard.press('c');
    await page.locator('.health li', { hasText: '1 connector has failed' }).getByRole('link').waitFor();
    await page.keyboard.press('m');
    await page.locator('.label', { hasText: /^From orders to .*lag \d/ }).waitFor();
    await page.locator('.box[data-kind=sink][data-level=bad] .name').click();
    await heading(page, NAME);
  },

  async 'a mirror is one item, with the rate of its records'() {
    let time = 0;
    await altering('v1/connectors', (json) => {
      time += 1_000;
      const part = (/** @type {string} */ name, /** @type {string} */ plugin, /** @type {number} */ node) => ({
        name, class: plugin, direction: 'source', mirror: 'east', state: 'RUNNING', node, records: time, lag: null, ageMs: name === 'east.records' ? 120_000 : null, restarts: 1, error: null, tasks: [{ id: 0, state: 'RUNNING', node, records: time / 4, error: null }],
      });
      json.connectors.push(part('east.offsets', 'MirrorCheckpointConnector', 2), part('east.records', 'MirrorSourceConnector', 3));
      Object.assign(json, { time, warnings: ['Node 4 has not answered.'] });
    });
    await follow('Connectors');
    await shows(page.locator('.named a'), [NAME, 'east']);
    await shows(page.locator('tr', { hasText: 'mirror' }).locator('td:not(.plotted)'), ['east', 'mirror', 'running', '2 of 2', '2, 3', '2', '2 minutes', '250/s']);
    await shows(page.locator('.warnings'), ['Node 4 has not answered.']);
    await pictures('connectors');
    await follow('east');
    await shows(page.locator('tbody td:first-child'), ['east.offsets', 'east.records']);
    await pictures('mirror');
    await page.unrouteAll({ behavior: 'wait' });
  },

  async 'a missing right is named, and its buttons are hidden'() {
    let operations = ['DESCRIBE'];
    await altering('v1/session', (json) => Object.assign(json, { operations }));
    await go(page, `#/connectors/${encodeURIComponent(NAME)}`);
    await page.getByText('You need the right ALTER_CONFIGS on the cluster to pause or restart it.').waitFor();
    assert.strictEqual(await page.locator('main button:visible').count(), 0);
    await follow('Settings');
    await page.getByText('You need the right DESCRIBE_CONFIGS on the cluster to see the settings.').waitFor();
    operations = [];
    await page.getByText('You need the right DESCRIBE on the cluster to see connectors.').waitFor();
    await page.unrouteAll({ behavior: 'wait' });
    await page.getByRole('button', { name: 'Restart' }).waitFor();
    await follow('Status');
  },

  async 'a secret is never shown but can be replaced, and the right setting repairs the connector'() {
    const { password } = await rest('GET', CONFIG);
    await follow('Settings');
    await page.getByText('Where the values go.').waitFor();
    assert.deepStrictEqual([await input('password').inputValue(), await input('password').getAttribute('placeholder')], ['', 'secret; type to replace it']);
    assert.doesNotMatch(await page.content(), new RegExp(`${SECRET}|sluice:`));
    await pictures('connector-settings');
    await change({ password: 'another-secret', 'consumer.override.max.poll.records': '', file: FILE });
    await becomes('running');
    await eventually(() => assert.match(fs.readFileSync(FILE, 'utf8'), /^5$/m));
    const config = await rest('GET', CONFIG);
    assert.match(config.password, /^\$\{sluice:/);
    assert.notStrictEqual(config.password, password);
    assert.ok(!('consumer.override.max.poll.records' in config));
    await pictures('connector');
  },

  async 'it is deleted with its offsets after its name is typed, and a slot in PostgreSQL is named'() {
    const hasOffsets = async () => (await rest('GET', '/v1/groups')).groups.some((/** @type {any} */ each) => each.group === `connect-${NAME}`);
    assert.ok(await hasOffsets());
    await altering('v1/connectors', (json) => json.connectors.forEach((/** @type {any} */ each) => (each.class = POSTGRES)));
    await altering('config', (json) => Object.assign(json, { 'slot.name': "it's", 'publication.name': 'sluice_shop' }));
    await page.getByText('PostgresConnector').waitFor();
    await press('Delete…');
    await shows(page.locator('dialog pre'), ["SELECT pg_drop_replication_slot('it''s');\nDROP PUBLICATION IF EXISTS sluice_shop;"]);
    await pictures('connector-delete');
    await page.unrouteAll({ behavior: 'wait' });
    await page.keyboard.type(NAME);
    await page.keyboard.press('Enter');
    await page.getByText('No connectors yet').waitFor();
    assert.deepStrictEqual(await rest('GET', '/connect/connectors'), []);
    assert.ok(!(await hasOffsets()));
  },

  async 'errors of an empty form tell what is required, and the slot follows the name until it is changed'() {
    const setting = (/** @type {string} */ name, /** @type {string[]} */ errors) => ({ definition: { name, type: 'STRING', required: false }, value: { name, errors, recommended_values: [] } });
    const configs = [setting('name', ['Missing']), setting('database.sslmode', []), setting('database.hostname', ['A value is required'])];
    const jdbc = { class: 'io.sluice.connectors.jdbc.JdbcSinkConnector', type: 'sink' };
    await altering('connect/connector-plugins', (json) => json.push({ class: POSTGRES, type: 'source' }, jdbc));
    await page.route('**/validate', (/** @type {any} */ route) => route.fulfill({ json: { configs } }));
    await press('New connector');
    await page.getByLabel('Plugin').selectOption(POSTGRES);
    assert.strictEqual(await page.locator('option[value="io.confluent.connect.jdbc.JdbcSinkConnector"]').count(), 1);
    await shows(page.locator('.setting:has([aria-required]) label'), ['name', 'database.hostname']);
    await input('publication.name').fill('mine');
    await input('name').fill('Web-shop');
    assert.match(await input('slot.name').inputValue(), /^sluice_web_shop_[0-9a-f]+$/);
    assert.strictEqual(await input('publication.name').inputValue(), 'mine');
    assert.strictEqual(await input('topic.creation.default.partitions').inputValue(), '-1');
    assert.strictEqual(await input('publish.via.partition.root').inputValue(), 'true');
  },

  async 'the database of a new source is checked'() {
    await page.route('**/validate', (/** @type {any} */ route) => {
      const sent = route.request().postDataJSON();
      const errors = sent['sluice.check'] === 'true' && sent['sluice.check.tables'] === '' ? ['public.stock has no primary key'] : [];
      return route.fulfill({ json: { configs: [{ definition: null, value: { name: 'sluice.check', errors } }] } });
    });
    await press('Create connector');
    await page.getByText('public.stock has no primary key.').waitFor();
  },

  async 'warnings are shown before a source is created'() {
    const value = { name: 'sluice.check', errors: [], recommended_values: ['public.stock.total is generated'] };
    const json = { configs: [{ definition: null, value }] };
    await page.route('**/validate', (/** @type {any} */ route) => route.fulfill({ json }));
    await press('Create connector');
    await page.getByText('public.stock.total is generated').waitFor();
    await page.getByText('Read the warnings.').waitFor();
  },

  // the proxy has nothing outside the prefix, so the browser would report such a request
  async 'the browser reported no other errors'() {
    assert.deepStrictEqual(complaints, []);
  },
};

async function fill() {
  await rest('POST', '/v1/topics', { name: 'orders', partitions: 1 });
  await rest('POST', '/v1/topics/orders/records', ['1', '2', '3'].map((value) => ({ value })));
}

async function main() {
  const [browser, address] = await Promise.all([launch(), proxy(), fill()]);
  try {
    expecting(/status of (409|503)/);
    page = await open(browser, {}, address);
    page.on('request', (/** @type {any} */ request) => requested.push(request.url()));
    // the page refreshes when it becomes visible, so no step waits two seconds for it
    await page.evaluate((/** @type {number} */ ms) => setInterval(() => document.dispatchEvent(new Event('visibilitychange')), ms), REFRESH_MS);
    for (const [name, step] of Object.entries(STEPS)) {
      if (!outcome.failures) await check(name, step);
    }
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
