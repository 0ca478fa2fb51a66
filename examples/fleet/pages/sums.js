// SPDX-License-Identifier: Apache-2.0
// Shows the result of fleet.sql. It reads the query's topic, so a further page starts no further query.
/* global document */
import { COLOURS } from './island.js';
import { follow, show } from './source.js';

/** @typedef {{ region: string, since: number, positions: number, speed_sum: number, metres: number }} Sum */

const MINUTE_MS = 60_000;
const MINUTES = 10;

/** @type {Map<number, Map<string, Sum>>} The sums of each minute, by region. */
export const sums = new Map();
/** @type {Map<string, HTMLTableRowElement>} */
const rows = new Map();

/**
 * @param {number} value
 * @param {number} digits
 */
function number(value, digits = 0) {
  return value.toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

function render() {
  if (sums.size === 0) return;
  const latest = Math.max(...sums.keys());
  for (const since of sums.keys()) {
    if (since <= latest - MINUTES * MINUTE_MS) sums.delete(since);
  }
  const most = Math.max(...[...sums.values()].flatMap((minute) => [...minute.values()].map((sum) => sum.metres)));
  show('minute', `for the minute ${new Date(latest).toLocaleTimeString([], { timeStyle: 'short' })}`);
  for (const [region, row] of rows) {
    const sum = sums.get(latest).get(region);
    row.cells[1].textContent = number(sum?.positions ?? 0);
    row.cells[2].textContent = number((sum?.metres ?? 0) / 1000, 1);
    row.cells[3].textContent = sum ? number(sum.speed_sum / sum.positions) : '–';
    row.querySelectorAll('i').forEach((bar, i) => {
      const metres = sums.get(latest - (MINUTES - 1 - i) * MINUTE_MS)?.get(region)?.metres ?? 0;
      bar.style.height = `${100 * metres / most}%`;
    });
  }
}

/** @param {(region?: string) => void} onChoice gets the region whose button is pressed, if any */
export function showSums(onChoice) {
  const body = document.querySelector('tbody');
  for (const [region, colour] of COLOURS) {
    const row = body.insertRow();
    row.innerHTML = `<th><button aria-pressed="false"></button><td><td><td><td><div class="bars">${
      '<i></i>'.repeat(MINUTES)}</div>`;
    row.style.setProperty('--colour', colour);
    const button = row.querySelector('button');
    button.textContent = region;
    button.addEventListener('click', () => {
      const chosen = button.ariaPressed !== 'true';
      for (const other of body.querySelectorAll('button')) other.ariaPressed = String(chosen && other === button);
      onChoice(chosen ? region : undefined);
    });
    rows.set(region, row);
  }
  const timestamp = (Math.floor(Date.now() / MINUTE_MS) - MINUTES + 1) * MINUTE_MS;
  follow({ topic: 'region-minutes', from: { timestamp } }, (/** @type {Sum} */ sum) => {
    sums.set(sum.since, (sums.get(sum.since) ?? new Map()).set(sum.region, sum));
  });
  setInterval(render, 250);
}
