// SPDX-License-Identifier: Apache-2.0
// Watches a running examples/fleet in Chromium, and stops its trucks: node fleet.cjs DATA-FOLDER TRUCKS IMAGES-FOLDER
'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const { existsSync, readFileSync } = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');
const { chromium } = require('playwright-core');
/** @import { Browser, Page } from 'playwright-core' */
/** @typedef {Record<string, any>} Position */

const [data, count, images] = process.argv.slice(2);
const [mapLink, customerLink] = readFileSync(`${data}/pages.log`, 'utf8').match(/http\S+/g);
const PATIENCE_MS = 90_000;
const MINUTE_MS = 60_000;
/** After this time the pages say that they get nothing. */
const SILENCE_MS = 30_000;
const hosts = new Set();
const errors = [];

/** @param {() => unknown} check */
async function eventually(check) {
  for (const end = Date.now() + PATIENCE_MS; ; await sleep(100)) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}

/**
 * @param {Browser} browser
 * @param {string} link
 */
async function open(browser, link) {
  const page = await browser.newPage({ viewport: { width: 1200, height: 600 } });
  page.setDefaultTimeout(PATIENCE_MS);
  page.on('pageerror', (error) => errors.push(error.stack));
  page.on('console', (message) => /Content Security Policy/.test(message.text()) && errors.push(message.text()));
  page.on('request', (request) => hosts.add(new URL(request.url()).host));
  page.on('websocket', (socket) => hosts.add(new URL(socket.url()).host));
  await page.clock.install();
  await page.goto(link);
  return page;
}

/** @param {Page} page @returns {Promise<Position[]>} */
const trucksOf = (page) => page.evaluate(
  async (file) => [...(await import(file)).trucks.values()].sort((a, b) => a.truck - b.truck), '/map.js');

/** @returns {Promise<Position[]>} all that was acknowledged, each truck's positions in their order */
async function stopTrucks() {
  const pid = Number(readFileSync(`${data}/trucks.pid`, 'utf8'));
  process.kill(pid);
  await eventually(() => assert.ok(!existsSync(`/proc/${pid}`)));
  const lines = execFileSync('examples/fleet/launch', ['Acknowledged', '--report', `${data}/acknowledged`]);
  return String(lines).trim().split('\n').map((line) => JSON.parse(line));
}

/**
 * @param {Page} map
 * @param {Position[]} latest
 */
async function checkMap(map, latest) {
  await eventually(async () => assert.deepEqual(await trucksOf(map), latest));
  await eventually(async () => assert.deepEqual(await map.evaluate(async ({ file, positions }) => {
    const context = (await import(file)).above.getContext('2d');
    return positions.filter(({ x, y }) => {
      const point = context.getTransform().transformPoint({ x, y });
      return context.getImageData(point.x, point.y, 1, 1).data[3] === 0;
    });
  }, { file: '/island.js', positions: latest }), []));
  console.log('ok the map draws the last acknowledged position of each truck');
}

/**
 * @param {Page} map
 * @param {Position[]} positions
 */
async function checkSums(map, positions) {
  /** @type {Map<string, Position>} */
  const sums = new Map();
  for (const { region, ts, speed, metres } of positions) {
    const since = ts - ts % MINUTE_MS;
    const sum = sums.get(region + since) ?? { region, since, positions: 0, speed_sum: 0, metres: 0 };
    sum.positions++;
    sum.speed_sum += speed;
    sum.metres += metres;
    sums.set(region + since, sum);
  }
  await eventually(async () => assert.deepEqual(new Set(await map.evaluate(
    async (file) => [...(await import(file)).sums.values()].flatMap((minute) => [...minute.values()]), '/sums.js'),
  ), new Set(sums.values())));
  const minute = Math.max(...[...sums.values()].map(({ since }) => since));
  const regions = await map.locator('tbody th').allTextContents();
  await eventually(async () => assert.deepEqual(
    await map.locator('tbody td:nth-child(2)').allTextContents(),
    regions.map((region) => (sums.get(region + minute)?.positions ?? 0).toLocaleString('en'))));
  console.log('ok the sums are those of the acknowledged positions');
}

/** @param {Page} map */
async function checkSilence(map) {
  await eventually(async () => {
    await map.clock.fastForward(SILENCE_MS);
    assert.equal(await map.innerText('#status'), 'no new records');
  });
  console.log('ok the map does not look live without its trucks');
}

/**
 * Reads as a customer who has changed the page's script.
 * @param {Page} page
 * @param {object} options of the subscription
 * @returns {Promise<Position[] | string>} the values, or the code of the refusal
 */
function readAs(page, options) {
  return page.evaluate(async ({ file, options }) => {
    const { land, post } = await import(file);
    const { subscribe } = await import(`${land.node}/sluice.js`);
    const grant = async () => (await post('/grant')).text();
    const onCaughtUp = () => records.close();
    const records = subscribe(land.node, { from: 'earliest', value: 'json', grant, onCaughtUp, ...options });
    const values = [];
    try {
      for await (const { value } of records) values.push(value);
      return values;
    } catch (error) {
      return error.code;
    }
  }, { file: '/source.js', options });
}

/**
 * @param {Page} customer
 * @param {Position[]} own
 * @param {string} node
 */
async function checkCustomer(customer, own, node) {
  await eventually(async () => assert.deepEqual(
    await customer.evaluate(async (file) => (await import(file)).trail.at(-1), '/truck.js'), own.at(-1)));
  assert.equal(await customer.innerText('#where'), `Truck 0 is in the region of ${own.at(-1).region}.`);
  assert.deepEqual(await readAs(customer, { topic: 'positions' }), own);
  console.log('ok the customer gets the positions of one truck');

  assert.deepEqual(await readAs(customer, { topic: 'positions', filter: 'key == "1"' }), []);
  assert.equal(await readAs(customer, { topic: 'region-minutes' }), 'FORBIDDEN');
  assert.equal((await fetch(`${node}/v1/topics/positions/stream`)).status, 401);
  assert.equal(await customer.evaluate(
    async (file) => (await (await import(file)).post('/links/1')).status, '/source.js'), 403);
  await customer.goto(customerLink.replace('#0.', '#1.'));
  await customer.getByText('This link is not valid.').waitFor();
  console.log('ok another truck is refused');
}

/** @param {Browser} browser */
async function visit(browser) {
  const map = await open(browser, mapLink);
  const customer = await open(browser, customerLink);
  await eventually(async () => assert.equal((await trucksOf(map)).length, Number(count)));
  await map.getByRole('button', { name: 'Heath' }).click();
  await eventually(async () => assert.deepEqual(
    new Set((await trucksOf(map)).map(({ region }) => region)), new Set(['Heath'])));
  await map.getByRole('button', { name: 'Heath' }).click();
  await eventually(async () => assert.equal((await trucksOf(map)).length, Number(count)));
  await customer.getByText('Truck 0 is').waitFor();
  await map.screenshot({ path: `${images}/fleet.png` });
  await customer.screenshot({ path: `${images}/fleet-customer.png` });
  console.log('ok the map shows one region or all');

  const positions = await stopTrucks();
  const latest = [...new Map(positions.map((position) => [position.truck, position])).values()];
  const { node } = await (await fetch(new URL('/land.json', mapLink))).json();
  await checkMap(map, latest.sort((a, b) => a.truck - b.truck));
  await checkSums(map, positions);
  await checkSilence(map);
  await checkCustomer(customer, positions.filter(({ truck }) => truck === 0), node);

  assert.deepEqual(errors, []);
  assert.deepEqual(hosts, new Set([new URL(mapLink).host, new URL(node).host]));
  console.log('ok the pages ask only their server and the node');
}

chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox', '--disable-dev-shm-usage'] })
  .then((browser) => visit(browser).finally(() => browser.close()))
  .catch((error) => {
    console.log(error.stack, errors);
    process.exit(1);
  });
