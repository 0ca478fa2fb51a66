// SPDX-License-Identifier: Apache-2.0
// Reads topics straight from Sluice, with the grant that the page's link is good for.
/* global document, location, window */

/**
 * @typedef {{ truck: number, seq: number, ts: number, region: string, x: number, y: number, speed: number,
 *   metres: number }} Position
 * @typedef {{ x: number, y: number }} Point
 * @typedef {Point & { name: string }} Place
 */

/** @type {{ node: string, towns: Place[], villages: Place[], roads: Point[][] }} */
export const land = await (await fetch('/land.json')).json();
const { subscribe } = await import(`${land.node}/sluice.js`);

export const PERIOD_MS = 2000;
const SILENCE_MS = 15 * PERIOD_MS;

// Another link to the same page does not load it again.
window.addEventListener('hashchange', () => location.reload());

/** @param {string} path */
export function post(path) {
  return fetch(path, { method: 'POST', headers: { 'fleet-pass': location.hash.slice(1) } });
}

/**
 * @param {string} id
 * @param {string} text
 */
export function show(id, text) {
  document.getElementById(id).textContent = text;
}

/** @param {string} status */
function showStatus(status) {
  show('status', status);
  document.getElementById('status').classList.toggle('live', status === 'live');
}

/** A page that is connected but gets nothing must not look live. @type {ReturnType<typeof setTimeout>} */
let silence;

function showLive() {
  showStatus('live');
  clearTimeout(silence);
  silence = setTimeout(() => showStatus('no new records'), SILENCE_MS);
}

/** @param {string} status */
function showTrouble(status) {
  clearTimeout(silence);
  showStatus(status);
}

async function grant() {
  const response = await post('/grant');
  if (response.status === 401) return null;
  if (!response.ok) throw new Error(await response.text());
  return response.text();
}

/**
 * Calls the function with each value. After a lost connection, it continues with the next one.
 * @param {{ topic: string, from: { timestamp: number }, filter?: string, signal?: AbortSignal }} options
 * @param {(value: any) => void} onValue
 */
export async function follow(options, onValue) {
  const records = subscribe(land.node, {
    ...options,
    grant,
    fields: ['value'],
    value: 'json',
    window: { records: 20_000, bytes: 4 << 20 },
    onSubscribed: showLive,
    onError: () => showTrouble('reconnecting'),
  });
  let shownAt = 0;
  try {
    for await (const { value } of records) {
      if (Date.now() - shownAt > PERIOD_MS) {
        shownAt = Date.now();
        showLive();
      }
      if (value) onValue(value);
    }
  } catch (error) {
    showTrouble(error.code === 'UNAUTHORIZED' ? 'This link is not valid.' : error.message);
  }
}
