// SPDX-License-Identifier: Apache-2.0
/** The time from an INSERT to sluice.js, with 1,000 transactions of one row a second: page.mjs SLUICE_JS URL SECONDS */
import { execFile, execFileSync } from 'node:child_process';

const RATE = 1_000;
const WARM_UP_ROWS = 10 * RATE;
const INSERT = 'INSERT INTO orders DEFAULT VALUES';

const [library, url, seconds] = process.argv.slice(2);
const { subscribe } = await import(library);
const rows = WARM_UP_ROWS + Number(seconds) * RATE;

function startLoad() {
  execFile('pgbench', ['--no-vacuum', `--rate=${RATE}`, `--transactions=${rows}`, '--file=-'], (error) => {
    if (error) throw error;
  }).stdin.end(INSERT);
}

/** @param {string} name @param {{ placed: number, delay: number }[]} part */
function report(name, part) {
  const delays = part.map((row) => row.delay).sort((a, b) => a - b);
  const at = (/** @type {number} */ quantile) => delays[Math.ceil(quantile * delays.length) - 1];
  const rate = Math.round((1_000 * part.length) / (part.at(-1).placed - part[0].placed));
  console.log(JSON.stringify({ label: 'sluice', w: name, rows_per_s: rate, p50_ms: at(0.5), p99_ms: at(0.99), max_ms: at(1) }));
}

// The load begins when this row has arrived.
execFileSync('psql', ['--command', INSERT]);
const received = [];
for await (const { value: { after } } of subscribe(url, { topic: 'shop.public.orders', from: 'earliest', value: 'json' })) {
  const placed = Date.parse(after.placed);
  received.push({ placed, delay: Date.now() - placed });
  if (after.id !== received.length) throw new Error(`row ${after.id} came in place of ${received.length}`);
  if (after.id === 1) startLoad();
  if (after.id > rows) break;
}
report('page-cold', received.slice(1, WARM_UP_ROWS + 1));
report('page', received.slice(WARM_UP_ROWS + 1));
