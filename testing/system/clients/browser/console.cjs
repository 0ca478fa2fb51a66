// SPDX-License-Identifier: Apache-2.0
// Drives the console in headless Chromium, by keyboard and mouse: node console.cjs http://HOST:PORT IMAGES [CHROMIUM]
// The cluster is empty; a group may read orders. The topics orders, page-views and payments are made and written to all the time; IMAGES gets the screenshots. One line a check; exit code 1 if one fails.
'use strict';
const assert = require('node:assert');
const { base, PHONE, outcome, complaints, hosts, check, rest, Traffic, launch, open, shot } = require('./session.cjs');
const health = require('./health.cjs');
const { tour } = require('./tour.cjs');
const pages = require('./pages.cjs');
const records = require('./records.cjs');
const { tiered } = require('./tiered.cjs');
const { views } = require('./views.cjs');

/** They are for people: no check looks at them. */
const PAGE_PICTURES = process.env.SLUICE_PAGE_PICTURES !== 'no';

/** Numbers that the edge of their table cuts, in the page: half a number is a wrong number. */
function cutNumbers() {
  return [...document.querySelectorAll('.scroll')].flatMap((box) => {
    const edge = box.getBoundingClientRect().right;
    return [...box.querySelectorAll('td.number')].filter((cell) => {
      const { left, right } = cell.getBoundingClientRect();
      return left < edge && right > edge + 1;
    }).map((cell) => cell.textContent);
  });
}

/** Every page, as a picture. */
const pictures = (page, suffix) => check(`all pages${suffix}`, () => tour(page, health.NAMES, async (name) => {
  if (name === 'records') await records.records(page);
  if (name === 'produce') {
    await page.locator('[name=key]').fill('eu-42');
    await page.locator('[name=value]').fill('{\n  "order": 4711,\n  "amount": 120.50\n}');
    await page.locator('[name=kind]').selectOption('json');
  }
  if (PAGE_PICTURES) await shot(page, `page-${name}${suffix}`);
  assert.deepStrictEqual(await page.evaluate(cutNumbers), [], name);
}));

/** Text on its ground: WCAG AA wants 4.5. */
async function contrast(page, theme) {
  await check(`contrast, ${theme}`, async () => {
    const worst = await page.evaluate(() => {
      const value = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim().replace(/^#(.)(.)(.)$/, '#$1$1$2$2$3$3');
      const light = (name) => [1, 3, 5].map((at) => parseInt(value(name).slice(at, at + 2), 16) / 255)
        .map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4)).reduce((sum, part, i) => sum + part * [0.2126, 0.7152, 0.0722][i], 0);
      const pairs = [['--ink', '--ground'], ['--soft', '--ground'], ['--soft', '--panel'], ['--soft', '--sunk'], ['--accent', '--ground'], ['--accent', '--sunk'], ['--accent-ink', '--accent'],
        ['--bad', '--bad-ground'], ['--bad', '--ground'], ['--warn', '--warn-ground'], ['--string', '--sunk'], ['--figure', '--sunk'], ['--word', '--sunk'], ['--bad-ink', '--bad'],
        ['--bad', '--panel'], ['--warn', '--ground']];
      return pairs.map(([text, ground]) => {
        const [a, b] = [light(text), light(ground)];
        return { pair: `${text} on ${ground}`, ratio: (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05) };
      }).sort((a, b) => a.ratio - b.ratio)[0];
    });
    assert.ok(worst.ratio >= 4.5, JSON.stringify(worst));
  });
}

async function main() {
  const traffic = new Traffic();
  const browser = await launch();
  try {
    const page = await open(browser, { colorScheme: 'light' });
    await pages.empty(page);
    await traffic.start();
    for (const part of [pages.rooms, pages.illness, pages.create, records.produce, records.tail, records.resting, views, tiered, pages.plots, pages.settings, pages.groups, pages.resets, health.verdict, health.map]) await part(page);
    await rest('POST', '/v1/groups/accounting/offsets', { topic: 'invoices', to: 'latest' });
    await pictures(page, '');
    // it leaves a gap in all plots
    await pages.trouble(page);
    await contrast(page, 'light');
    const dark = await open(browser, { colorScheme: 'dark' });
    await pictures(dark, '-dark');
    await contrast(dark, 'dark');
    await dark.close();
    const phone = await open(browser, { viewport: PHONE, isMobile: true, hasTouch: true, deviceScaleFactor: 2 });
    await pictures(phone, '-phone');
    await records.recordOnPhone(phone);
    await phone.close();
    await traffic.stop();
    await health.nodeGone(page);
    await check('nothing was asked of another host', () => assert.deepStrictEqual([...hosts], [new URL(base).host]));
    await check('the browser had nothing to complain of', () => assert.deepStrictEqual(complaints, []));
  } finally {
    await traffic.stop().catch((error) => { outcome.failures++; console.log(`not ok traffic: ${error.stack}`); });
    await browser.close();
  }
  process.exitCode = outcome.failures ? 1 : 0;
}

main().catch((error) => {
  console.log(`not ok ${error.stack}`);
  process.exit(1);
});
