// SPDX-License-Identifier: Apache-2.0
// Opens every page of the console, for the scripts that set up one situation each.
'use strict';
const assert = require('node:assert');

/** The address of each page, with a topic, a group and a queue that exist or not. @param {{ topic: string, group: string, queue: string }} names @returns {Record<string, string>} */
function addresses({ topic, group, queue }) {
  const tabs = ['records', 'partitions', 'produce', 'consumers', 'settings'].map((tab) => [tab, `#/topics/${topic}/${tab}`]);
  return {
    map: '#/map', neighbours: `#/map/topic/${topic}`, topics: '#/topics', internal: '#/topics?internal=true&search=__', ...Object.fromEntries(tabs),
    groups: '#/groups', group: `#/groups/${encodeURIComponent(group)}`, queue: `#/queues/${encodeURIComponent(queue)}`, schemas: '#/schemas', connectors: '#/connectors', sql: '#/sql',
    users: '#/access/users', acls: '#/access/acls', quotas: '#/access/quotas', denials: '#/access/denials', transactions: '#/transactions', node: '#/nodes/1',
    mqtt: '#/mqtt', backups: '#/backups', cluster: '#/',
  };
}

/** Runs in the page. Opens an address, and waits until no request has been open for two frames. @param {string} hash @returns {Promise<number>} milliseconds */
async function visit(hash) {
  const page = /** @type {any} */ (globalThis);
  if (page.openRequests === undefined) {
    page.openRequests = 0;
    const send = page.fetch;
    page.fetch = (/** @type {any[]} */ ...request) => {
      page.openRequests++;
      return send(...request).finally(() => page.openRequests--);
    };
  }
  const began = performance.now();
  location.hash = hash;
  for (let calm = 0; calm < 2;) {
    await new Promise(requestAnimationFrame);
    calm = page.openRequests || document.body.hasAttribute('data-loading') || !document.querySelector('main h1') ? 0 : calm + 1;
  }
  return performance.now() - began;
}

/** Runs in the page. What no page may show, in any situation. @returns {string[]} */
function flaws() {
  const text = /** @type {HTMLElement} */ (document.querySelector('main')).innerText;
  return [
    document.documentElement.scrollWidth > innerWidth && 'it is wider than the screen',
    /\b(undefined|NaN|\[object Object])/.exec(text)?.[0],
    /[\u202a-\u202e]/.test(text) && 'it obeys an override of the direction',
    document.querySelector('main img, main script') && 'a name has become markup',
    [...document.querySelectorAll('th')].some((cell) => !['table-cell', 'none'].includes(getComputedStyle(cell).display)) && 'a style of another page has broken a table',
    new Set([...document.querySelectorAll('.box')].map((box) => JSON.stringify(box.getBoundingClientRect()))).size < document.querySelectorAll('.box').length && 'boxes of the map cover each other',
  ].filter(Boolean);
}

/**
 * @param {any} page
 * @param {{ topic: string, group: string, queue: string }} names
 * @param {(name: string, ms: number) => unknown} [each] is called on each page
 */
async function tour(page, names, each) {
  const found = [];
  for (const [name, hash] of Object.entries(addresses(names))) {
    const before = await page.$('main > *');
    const isElsewhere = (new URL(page.url()).hash || '#/') !== hash;
    const ms = await page.evaluate(visit, hash);
    if (isElsewhere && await before.evaluate((/** @type {Element} */ element) => element.isConnected)) found.push(`${name}: it did not open`);
    await each?.(name, ms);
    found.push(...(await page.evaluate(flaws)).map((/** @type {string} */ flaw) => `${name}: ${flaw}`));
  }
  assert.deepStrictEqual(found, []);
}

/** Runs in the page. Names do not count digits, because a page redraws what has a new figure. @param {boolean} onlyFocused */
function controls(onlyFocused) {
  const all = onlyFocused ? [document.activeElement] : [...document.querySelectorAll('main :is(a, button, input, select, textarea, summary):not(:disabled)')].filter((each) => each.checkVisibility());
  return all.map((each) => `${each.tagName} ${each.getAttribute('aria-label') ?? each.getAttribute('name') ?? each.textContent}`.replace(/\d/g, ''));
}

/** Tab must reach every control of the page that is open. @param {any} page @param {string} name */
async function tabThrough(page, name) {
  const all = await page.evaluate(controls, false);
  const left = new Set(all);
  await page.locator('main').focus();
  // tables, plots and records take the focus too
  for (let presses = 0; left.size && presses < all.length + 30; presses++) {
    await page.keyboard.press('Tab');
    left.delete((await page.evaluate(controls, true))[0]);
  }
  assert.deepStrictEqual([...left], [], name);
}

module.exports = { tour, tabThrough };
