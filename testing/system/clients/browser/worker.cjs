// SPDX-License-Identifier: Apache-2.0
// Works on a queue in Chromium with a window of 10 records: node worker.cjs URL GROUP TOPIC
// Prints each value that it has accepted, and exits if it ever holds more than its window.
'use strict';
const { chromium } = require('playwright-core');

/** Runs in the page. @param {string[]} parameters */
async function work([url, group, topic]) {
  const { queue } = await import(`${url}/sluice.js`);
  let held = 0;
  let most = 0;
  class Counting extends WebSocket {
    /** @param {string} address @param {string[]} protocols */
    constructor(address, protocols) {
      super(address, protocols);
      this.addEventListener('message', (event) => {
        const frame = JSON.parse(event.data);
        held += frame.type === 'acked' ? -1 : frame.records?.length ?? 0;
        most = Math.max(most, held);
      });
    }
  }
  for await (const job of queue(url, { group, topic, window: { records: 10 }, retries: 0, WebSocket: Counting })) {
    if (most > 10) throw new Error(`held ${most} records`);
    job.accept().then(() => console.info(job.value));
  }
}

async function main() {
  const browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox', '--disable-dev-shm-usage'] });
  const page = await browser.newPage();
  page.on('console', (message) => (message.type() === 'info' ? console.log : console.error)(message.text()));
  await page.goto(`${process.argv[2]}/health/live`, { timeout: 0 });
  await page.evaluate(work, process.argv.slice(2));
}

main().catch((error) => {
  console.error(error.stack);
  process.exit(1);
});
