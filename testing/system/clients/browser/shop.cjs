// SPDX-License-Identifier: Apache-2.0
// Two customers use examples/shop in Chromium: node shop.cjs SCREENSHOT COMMANDS-THAT-CHANGE-THE-ORDERS
'use strict';
const assert = require('node:assert/strict');
const { execSync } = require('node:child_process');
const { chromium } = require('playwright-core');
/** @import { Browser, Page } from 'playwright-core' */

const [screenshot, change] = process.argv.slice(2);
const SHOP = 'http://127.0.0.1:3000';

/**
 * @param {Browser} browser
 * @param {string} name
 */
async function signIn(browser, name) {
  const context = await browser.newContext({ viewport: { width: 800, height: 420 } });
  context.setDefaultTimeout(90_000);
  const page = await context.newPage();
  const frames = [];
  page.on('pageerror', (error) => console.log(error.stack));
  page.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => frames.push(String(payload))));
  await page.goto(SHOP);
  await page.getByText(`Sign in as ${name}`).click();
  return { page, frames };
}

/**
 * @param {Page} page
 * @param {string[]} lines the status, and then the rows
 */
async function shows(page, ...lines) {
  await page.waitForFunction((wanted) => wanted === [
    document.querySelector('#status')?.textContent,
    ...[...document.querySelector('tbody')?.rows ?? []].map((row) => row.innerText.replaceAll('\t', ' ')),
  ].join(), lines.join()).catch(async () => assert.fail(`expected ${lines}, but saw ${await page.innerText('body')}`));
}

/** @param {Browser} browser */
async function visit(browser) {
  const ann = await signIn(browser, 'Ann');
  const bob = await signIn(browser, 'Bob');
  await shows(ann.page, 'live', '1001 ann Teapot delivered', '1003 ann Two cups paid');
  await shows(bob.page, 'live', '1002 bob Lamp paid');
  await ann.page.screenshot({ path: screenshot });
  console.log('ok each customer sees their own orders');

  execSync(change, { stdio: 'pipe' });
  await shows(ann.page, 'live', '1001 ann Teapot delivered');
  await shows(bob.page, 'live', '1002 bob Lamp shipped', '1003 bob Two cups paid');
  console.log('ok an order moves from one to the other');

  assert.match(ann.frames.join(), /Teapot/);
  assert.doesNotMatch(ann.frames.join(), /"bob\\?"|Lamp/);
  console.log('ok no frame has the order of another customer');

  assert.equal(await ann.page.evaluate(async () => {
    const grant = await (await fetch('/grant', { method: 'POST' })).text();
    return (await fetch('https://localhost:8080/v1/topics', { headers: { authorization: `Bearer ${grant}` } })).status;
  }), 403);
  console.log('ok a page at another origin sees a refusal');

  const tab = await ann.page.context().newPage();
  await tab.goto(SHOP);
  await tab.getByText('Sign out').click();
  await shows(ann.page, 'signed out');
  await shows(bob.page, 'live', '1002 bob Lamp shipped', '1003 bob Two cups paid');
  console.log('ok signing out ends the other tab');
}

const args = ['--no-sandbox', '--disable-dev-shm-usage', '--ignore-certificate-errors'];
chromium.launch({ executablePath: '/usr/bin/chromium', args })
  .then((browser) => visit(browser).finally(() => browser.close()))
  .catch((error) => {
    console.log(error.stack);
    process.exit(1);
  });
