// SPDX-License-Identifier: Apache-2.0
// What all tests of the console in a browser share: the page, REST, traffic in the cluster, and the list of what failed.
'use strict';
const assert = require('node:assert');
const path = require('node:path');
const { chromium } = require('playwright-core');

const [base, images, executablePath = '/usr/bin/chromium'] = process.argv.slice(2);
const DESK = { width: 1280, height: 860 };
const PHONE = { width: 390, height: 844 };
/** A lower one makes a failure quick while you write a test. */
const PATIENCE = Number(process.env.SLUICE_PATIENCE_MS ?? 90_000);
const POLL_MS = 100;
const TRAFFIC_MS = 400;

const outcome = { failures: 0 };
/** The page that was opened last, for pictures of what failed. @type {any} */
let looked = null;

async function check(name, work) {
  try {
    await work();
    console.log(`ok ${name}`);
  } catch (error) {
    outcome.failures++;
    console.log(`not ok ${name}: ${error.stack}`);
    await looked?.screenshot({ path: path.join(images, `failure-${outcome.failures}.png`) }).catch(() => {});
  }
}

async function rest(method, where, body) {
  const response = await fetch(base + where, { method, headers: { 'content-type': 'application/json' }, body: body && JSON.stringify(body) });
  const answer = response.status === 204 ? null : await response.json();
  assert.ok(response.ok, `${method} ${where}: ${response.status} ${JSON.stringify(answer)}`);
  return answer;
}

/** Until it holds: what one node was told the others know a little later. */
async function eventually(work) {
  const end = Date.now() + PATIENCE;
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (Date.now() > end) throw error;
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  }
}

/** A day in the life of a shop, faster. */
class Traffic {
  round = 0;
  over = false;

  async start() {
    const { nodes } = await rest('GET', '/v1/cluster');
    const replicas = Math.min(3, nodes);
    await rest('POST', '/v1/topics', { name: 'orders', partitions: 6, replicas });
    await rest('POST', '/v1/topics', { name: 'payments', partitions: 3, replicas, configs: { 'cleanup.policy': 'compact' } });
    await rest('POST', '/v1/topics', { name: 'page-views', partitions: 12, replicas: Math.min(2, nodes) });
    this.done = this.run();
  }

  async run() {
    while (!this.over) {
      const many = 20 + Math.round(15 * Math.sin(this.round / 9));
      const records = Array.from({ length: many }, (_, i) => this.order(i));
      await eventually(() => rest('POST', '/v1/topics/orders/records', records));
      if (this.round % 3 === 0) await eventually(() => rest('POST', '/v1/topics/page-views/records', records.slice(0, 8)));
      if (this.round % 5 === 0) await eventually(() => rest('POST', '/v1/topics/payments/records', records.slice(0, 3)));
      this.round++;
      await new Promise((resolve) => setTimeout(resolve, TRAFFIC_MS));
    }
  }

  order(i) {
    const n = this.round * 100 + i;
    const value = { order: n, customer: { name: ['ann', 'bob', 'eve'][n % 3], country: ['PL', 'DE', 'FR', 'NL'][n % 4] }, amount: (n * 37) % 250, items: ['pen', 'ink', 'paper'].slice(0, 1 + (n % 3)) };
    return { key: `eu-${(n * 7) % 97}`, value: JSON.stringify(value), headers: { trace: (n * 7919).toString(16) } };
  }

  async stop() {
    this.over = true;
    await this.done;
  }
}

const complaints = [];
const hosts = new Set();
/** What the browser is expected to complain of: it does so about each answer that is an error, and some are asked for. */
let expected = null;
/** Who chooses another place to read from while the socket opens makes sluice.js close it: that is right, and the browser remarks on it. */
const REMARK = /WebSocket is closed before the connection is established/;

/** From now on the browser may complain of what matches; null: of nothing. */
function expecting(pattern) {
  expected = pattern;
}

/**
 * With `ignoreHTTPSErrors` alone, Chromium restarts a request whenever a handshake meets the test's own certificate.
 * After too many restarts it fails with ERR_TOO_MANY_RETRIES. Playwright's own requests still need that option.
 */
const launch = () => chromium.launch({
  executablePath,
  args: ['--no-sandbox', '--disable-dev-shm-usage', '--ignore-certificate-errors'],
});

async function open(browser, options, address = base) {
  const context = await browser.newContext({ viewport: DESK, timezoneId: 'UTC', locale: 'en-GB', ...options });
  const page = await context.newPage();
  page.setDefaultTimeout(PATIENCE);
  /** The last error of the node for each address. The browser tells only its status. @type {Map<string, any>} */
  const errors = new Map();
  page.on('response', (response) => response.status() >= 500 && errors.set(response.url(), response));
  page.on('console', (message) => {
    if (!['error', 'warning'].includes(message.type()) || REMARK.test(message.text()) || expected?.test(message.text())) return;
    const { url } = message.location();
    const at = complaints.push(`${message.text()} (${url})`) - 1;
    errors.get(url)?.text().then((/** @type {string} */ body) => { complaints[at] += ` ${body}`; }, () => {});
  });
  page.on('pageerror', (error) => complaints.push(error.stack));
  page.on('request', (request) => hosts.add(new URL(request.url()).host));
  page.on('websocket', (socket) => hosts.add(new URL(socket.url()).host));
  await page.goto(address + '/');
  await page.waitForSelector('.node, #login form');
  looked = page;
  return page;
}

/** Without what was announced a moment ago. */
async function shot(page, name) {
  await page.waitForFunction(() => !document.querySelector('#said p'));
  await page.screenshot({ path: path.join(images, `console-${name}.png`) });
}

const go = (page, hash) => page.evaluate((to) => { location.hash = to; }, hash);
const heading = (page, text) => page.waitForFunction((wanted) => document.querySelector('main h1')?.textContent === wanted, text);

/** What stands in an element that is not always there. */
async function told(locator) {
  await locator.waitFor();
  return locator.innerText();
}

/** Tab, until the element that is meant has the focus. */
async function tabTo(page, selector) {
  for (let i = 0; i < 80; i++) {
    if (await page.evaluate((wanted) => document.activeElement.matches(wanted), selector)) return;
    await page.keyboard.press('Tab');
  }
  assert.fail(`Tab never gets to ${selector}`);
}

module.exports = { base, images, DESK, PHONE, PATIENCE, outcome, complaints, hosts, check, rest, eventually, Traffic, expecting, launch, open, shot, go, heading, told, tabTo };
