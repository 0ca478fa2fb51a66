// SPDX-License-Identifier: Apache-2.0
// Drives the page Schemas and decoded records, with logins and behind a path prefix: node schemas.cjs http://HOST:PORT IMAGES
// BrowserSchemasIT creates the users, the topic orders and the queue billing. One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const fs = require('node:fs');
const { proxy } = require('./prefix.cjs');
const { base, images, PHONE, outcome, complaints, check, eventually, expecting, launch, open, go, heading, told } = require('./session.cjs');

const ODD = 'shop/<b>50% & more</b>?';
const BIG = '9007199254740993';
const FIELDS = [{ name: 'id', type: 'long' }, { name: 'value', type: 'string' }, { name: 'size', type: 'Size' }];
const METADATA = { properties: { owner: 'shop' } };
const SIZE = JSON.stringify({ type: 'enum', name: 'Size', symbols: ['S', 'L'] });
/** Its text looks like the end of a frame. */
const ORDER = `{"id":${BIG},"value":"\\"}],\\"v\\":\\\\","size":"L","note":""}`;

/** @type {any} */
let page;
const order = (/** @type {object[]} */ ...more) => JSON.stringify({ type: 'record', name: 'Order', fields: [...FIELDS, ...more] });
const button = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true });
const follow = (/** @type {string} */ name) => page.getByRole('link', { name, exact: true }).click();
const control = (/** @type {string} */ name) => page.locator(`[name=${name}]`);
const picture = (/** @type {string} */ name) => page.screenshot({ path: `${images}/console-${name}.png` });
/** Their line arrives late and moves all below it, which can lose a click. */
const subjectsShown = () => page.locator('.subjects a').first().waitFor();
/** @param {string} selector @param {string[]} texts */
const shows = (selector, texts) => eventually(async () => assert.deepStrictEqual(await page.locator(selector).allInnerTexts(), texts));

/** With the cookie of the page. @param {string} path @param {unknown} [data] */
async function rest(path, data) {
  const response = await page.request.fetch(new URL(path, page.url()).href, { method: data ? 'POST' : 'GET', data, headers: { 'content-type': 'application/json' } });
  assert.ok(response.ok(), `${path}: ${await response.text()}`);
  return response.status() === 204 ? null : response.json();
}

const storedRecords = async () => (await rest('v1/topics/orders/partitions/0/records?value=base64')).records;

/** @param {string} user */
async function logIn(user) {
  await control('user').fill(user);
  await control('password').fill('correct horse');
  await page.keyboard.press('Enter');
  await page.locator('#user', { hasText: user }).waitFor();
}

/** @param {string} address */
async function registering(address) {
  await check('without schemas, records are read without the registry', async () => {
    /** @type {string[]} */
    const asked = [];
    // The console preloads subjects.js at a time of its own, and that is no request to the registry.
    const note = (/** @type {any} */ request) => request.resourceType() === 'script' || asked.push(request.url());
    await rest('v1/topics', { name: 'pieces' });
    await rest('v1/topics/pieces/records', [{ keyBase64: 'AAAAAAcAAAA=', value: 'first' }]);
    page.on('request', note);
    await go(page, '#/topics/pieces/records');
    await shows('.record td:last-child', ['first']);
    page.off('request', note);
    assert.deepStrictEqual(asked.filter((url) => /subjects|=schema/.test(url)), []);
  });
  await check('an empty registry tells serializers its address', async () => {
    await page.keyboard.press('s');
    assert.ok((await told(page.locator('.introduction'))).includes(`schema.registry.url=${address}\n`));
    await picture('schemas-empty');
  });
  await check('an open page decodes its records as soon as the first schema is there', async () => {
    await rest('v1/topics/pieces/records', [{ valueBase64: 'AAAAAAEC' }]);
    await go(page, '#/topics/pieces/records');
    await shows('.record td:last-child', ['00 00 00 00 01 02', 'first']);
    await rest('subjects/pieces-value/versions', { schema: SIZE, metadata: METADATA });
    await shows('.record td:last-child', ['"L"', 'first']);
  });
  await check('a version that is registered again keeps its metadata', async () => {
    await follow('pieces-value');
    await follow('Test or register');
    await button('Register').click();
    await page.getByText('The schema is version 1 of pieces-value').waitFor();
  });
  await check('a new subject refers to one with a slash and markup in its name', async () => {
    await rest(`subjects/${encodeURIComponent(ODD)}/versions`, { schema: SIZE });
    await page.keyboard.press('s');
    await heading(page, 'Schemas');
    await page.keyboard.press('n');
    await control('subject').fill('orders-value');
    await control('schema').fill(order());
    await button('Add a reference').click();
    await page.getByLabel('Name of the reference').fill('Size');
    await page.getByLabel('Subject of the reference').fill(ODD);
    await button('Register').click();
    await follow(`${ODD}, version 1`);
    await heading(page, ODD);
    await follow('schema 3');
    await heading(page, 'orders-value');
  });
  await check('a version is tested, registered and compared', async () => {
    await follow('Test or register');
    await control('schema').fill(order({ name: 'note', type: 'string' }));
    await button('Test compatibility').click();
    assert.match(await told(page.locator('.verdict .problem')), /not compatible.*note/s);
    await picture('schema-test');
    await control('schema').fill(order({ name: 'note', type: 'string', default: '' }));
    await button('Test compatibility').click();
    await page.locator('.compatible').waitFor();
    await button('Register').click();
    await page.getByRole('heading', { name: 'Version 2' }).waitFor();
    await follow('Changes');
    await shows('main h2', ['From version 1 to 2: 5 lines added, 0 removed']);
    await picture('schema-changes');
  });
}

async function records() {
  const values = '.record td:last-child';
  await check('the form writes with the schema of its topic', async () => {
    await follow('orders');
    await subjectsShown();
    await follow('Produce');
    await page.getByLabel('Schema id of the value').waitFor();
    await control('value').fill(ORDER.replace('"L"', '"XL"'));
    await button('Send').click();
    assert.match(await told(page.locator('.problem')), /\$\.size/);
    await picture('schema-produce');
    await control('value').fill(ORDER);
    await button('Send').click();
    await page.locator('.written a').waitFor();
  });
  await check('old and live records are decoded exactly, or say why not', async () => {
    await follow('Records');
    await shows(values, [ORDER]);
    await rest('v1/topics/orders/records', [{ valueBase64: (await storedRecords())[0].value }, { value: 'plain' }, { value: null }, { valueBase64: 'AAAAAGMB' }]);
    await shows(values, ['00 00 00 00 63 01', 'tombstone', 'plain', ORDER, ORDER]);
    await page.locator('.record').first().click();
    assert.match(await told(page.locator('.inspector .info')), /Not decoded.*99/);
    await page.getByText('plain').click();
    await shows('.inspector .info', []);
  });
  await check('filters see fields, while downloads and hex have the stored bytes', async () => {
    await page.getByLabel('Filter').fill(`$.id == ${BIG}`);
    await page.keyboard.press('Enter');
    await shows(values, [ORDER, ORDER]);
    const [file] = await Promise.all([page.waitForEvent('download'), button('Download').first().click()]);
    const saved = fs.readFileSync(await file.path(), 'utf8').trim().split('\n').map((line) => JSON.parse(line).value.base64);
    assert.deepStrictEqual(saved, (await storedRecords()).slice(0, 2).map((/** @type {any} */ record) => record.value));
    await page.locator('.record').first().click();
    await picture('schema-records');
    await button('Hex').click();
    await page.getByText('00 00 00 00 04').waitFor();
    await follow('schema 4');
    await page.getByRole('heading', { name: 'Version 2' }).waitFor();
  });
  await check('a dead letter is decoded with the schema of the rejected record', async () => {
    // with ACLs, a topic is decoded only with the schemas of its own subjects
    const { schema, references } = await rest('subjects/orders-value/versions/2');
    await rest('subjects/dlq.billing-value/versions', { schema, references });
    const [{ lease, offset }] = await eventually(async () => {
      const leased = (await rest('v1/queues/billing/lease', { topics: ['orders'] })).records;
      assert.strictEqual(leased.length, 1);
      return leased;
    });
    await rest('v1/queues/billing/acks', { lease, topic: 'orders', partition: 0, reject: [[offset, offset]] });
    await go(page, '#/queues/billing');
    await button('orders-0, offset 0').click();
    assert.match(await told(page.locator('.inspector pre[aria-label=Value]')), new RegExp(`"id": ${BIG},.*"size": "L"`, 's'));
    await page.locator('.inspector').getByRole('link', { name: 'schema 4' }).waitFor();
  });
  await check('a copy keeps its bytes and the id in its header, until it is changed', async () => {
    const bytes = Buffer.from((await storedRecords())[0].value, 'base64');
    await rest('v1/topics/orders/records', [{ valueBase64: bytes.toString('base64', 5), headers: [{ key: '__value_schema_id', valueBase64: bytes.toString('base64', 0, 5) }] }]);
    await go(page, '#/topics/orders/records/0/5');
    await subjectsShown();
    await page.locator('.record').click();
    await button('Send again…').click();
    await button('Send').click();
    await control('value').fill(ORDER);
    await button('Send').click();
    await page.getByText('offset 7').waitFor();
    const [original, copy, changed] = (await storedRecords()).slice(5).map((/** @type {any} */ record) => [record.value, record.headers]);
    assert.deepStrictEqual([copy, changed], [original, [bytes.toString('base64'), undefined]]);
  });
  await check('a download leaves out what the log has lost since, and says so', async () => {
    await go(page, '#/topics/orders/records/0/5');
    await subjectsShown();
    await shows(values, [ORDER, ORDER, ORDER]);
    expecting(/status of 416/);
    await rest('v1/topics/orders/purge', { before: { offsets: { 0: 6 } } });
    const [file] = await Promise.all([page.waitForEvent('download'), button('Download').first().click()]);
    assert.deepStrictEqual(fs.readFileSync(await file.path(), 'utf8').trim().split('\n').map((line) => JSON.parse(line).offset), [6, 7]);
    await page.getByText('without 1 record that the log no longer has').waitFor();
  });
}

async function managing() {
  await check('the level is changed, and a version deleted', async () => {
    await follow('orders-value');
    await button('Level…').click();
    await control('level').selectOption('FULL');
    await button('Save').click();
    await page.locator('.facts', { hasText: 'FULL' }).waitFor();
    await button('Delete…').click();
    await page.getByText('The topic orders has 2 records that may need this subject.').waitFor();
    await control('confirmation').fill('orders-value');
    await button('Delete').click();
    await shows('main option', ['Version 2 (deleted)', 'Version 1 (latest)']);
  });
  await check('the list has pages and a search, and loses a deleted subject', async () => {
    for (let i = 100; i < 199; i++) await rest(`subjects/more-${i}/versions`, { schema: SIZE });
    await go(page, '#/schemas');
    await button('Next').click();
    await shows('tbody a', ['orders-value', 'pieces-value', ODD]);
    await page.getByLabel('Subjects by name').fill('e-150');
    await shows('tbody a', ['more-150']);
    await follow('more-150');
    await button('Delete…').click();
    await control('scope').selectOption('subject');
    await page.getByLabel('Permanently').check();
    await control('confirmation').fill('more-150');
    await button('Delete').click();
    await page.getByText('102 subjects.').waitFor();
    assert.deepStrictEqual(await rest('subjects?deleted=true&subjectPrefix=more-150'), []);
    await picture('schemas');
  });
}

const otherTypes = () => check('records in Protobuf and JSON Schema are decoded too', async () => {
  const cases = [
    // after the id, Protobuf has the index of its message
    { topic: 'parcels', schemaType: 'PROTOBUF', schema: 'syntax = "proto3"; message Parcel { string city = 1; int32 grams = 2; }', body: '\0\x0a\x04Oslo\x10\x07', shown: '{"city":"Oslo","grams":7}' },
    { topic: 'notes', schemaType: 'JSON', schema: '{"type":"object","properties":{"text":{"type":"string"}}}', body: '{"text":"hi"}', shown: '{"text":"hi"}' },
  ];
  for (const { topic, schemaType, schema, body, shown } of cases) {
    await rest('v1/topics', { name: topic });
    const { id } = await rest(`subjects/${topic}-value/versions`, { schemaType, schema });
    await rest(`v1/topics/${topic}/records`, [{ valueBase64: Buffer.from([0, 0, 0, 0, id, ...Buffer.from(body)]).toString('base64') }]);
    await go(page, `#/topics/${topic}/records`);
    await shows('.record td:last-child', [shown]);
    await page.locator('.record').click();
    await page.locator('.inspector').getByRole('link', { name: `schema ${id}` }).waitFor();
  }
});

const reading = () => check('a reader on a phone sees one subject and its reference, and nothing to change them with', async () => {
  await logIn('reader');
  await follow('Schemas');
  await shows('tbody a', ['orders-value']);
  await follow('orders-value');
  await shows('main button:visible', ['Copy']);
  await picture('schema-phone');
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'wider than the screen');
  await follow(`${ODD}, version 1`);
  await page.getByText('"symbols"').waitFor();
});

async function main() {
  const browser = await launch();
  try {
    const address = await proxy();
    expecting(/status of (401|422)/);
    page = await open(browser, {}, address);
    await logIn('admin');
    await registering(address);
    await records();
    // a subject is polled while it is deleted
    expecting(/status of 40[134]/);
    await managing();
    await otherTypes();
    page = await open(browser, { viewport: PHONE, colorScheme: 'dark' }, base);
    await reading();
    await check('the browser reported no other errors', () => assert.deepStrictEqual(complaints, []));
  } finally {
    await browser.close();
  }
}

main().then(() => process.exit(outcome.failures ? 1 : 0), (error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
