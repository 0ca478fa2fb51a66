// SPDX-License-Identifier: Apache-2.0
// Opens the README's page in Chromium: node page.cjs URL [CHROMIUM]
// Prints every item that the page adds to its list, and whatever the browser complains of.
'use strict';
const { chromium } = require('playwright-core');

const [url, executablePath = '/usr/bin/chromium'] = process.argv.slice(2);

async function main() {
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-dev-shm-usage'] });
  const page = await browser.newPage();
  page.on('console', (message) => console.log(`console ${message.type()}: ${message.text()}`));
  page.on('pageerror', (error) => console.log(error.stack));
  await page.goto(url);
  for (let shown = 0; ;) {
    await page.waitForFunction((count) => document.querySelectorAll('#records li').length > count, shown, { timeout: 0 });
    const items = await page.locator('#records li').allTextContents();
    console.log(items.slice(shown).join('\n'));
    shown = items.length;
  }
}

main().catch((error) => {
  console.log(error.stack);
  process.exit(1);
});
