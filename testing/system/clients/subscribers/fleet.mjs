// SPDX-License-Identifier: Apache-2.0
/**
 * Follows the positions of examples/fleet as its two pages do, with grants: fleet.mjs FOLDER TRUCK URL[,URL...]
 * It appends them to the files "map" and "customer". The file "progress" has the time that all trucks have reached.
 */
import { appendFileSync, renameSync, writeFileSync } from 'node:fs';
import { fail, say } from './checked.mjs';

const [folder, truck, addresses] = process.argv.slice(2);
const urls = addresses.split(',');
const authorization = `Basic ${btoa(`pages:${process.env.FLEET_PAGES_PASSWORD}`)}`;
writeFileSync(`${folder}/sluice.mjs`, await (await fetch(`${urls[0]}/sluice.js`)).text());
const { subscribe } = await import(`${folder}/sluice.mjs`);

const latest = new Map();
let requests = 0;

async function grant(subject, rule) {
  const response = await fetch(`${urls[requests++ % urls.length]}/v1/grants`, {
    method: 'POST',
    headers: { authorization, 'content-type': 'application/json' },
    body: JSON.stringify({ subject, read: [{ topic: 'positions', ...rule }] }),
  });
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()).grant;
}

async function follow(page, rule) {
  const records = subscribe(urls, {
    topic: 'positions',
    from: 'earliest',
    fields: ['value'],
    value: 'json',
    grant: () => grant(page, rule),
    onGap: (gap) => fail(`${page}: gap ${JSON.stringify(gap)}`),
    onError: (error) => say('error', page, error.code, error.message),
  });
  for await (const { value } of records) {
    appendFileSync(`${folder}/${page}`, `${JSON.stringify(value)}\n`);
    if (page === 'map') latest.set(value.truck, value.ts);
  }
  throw new Error(`the subscription of ${page} has ended`);
}

setInterval(() => {
  writeFileSync(`${folder}/next`, String(latest.size ? Math.min(...latest.values()) : 0));
  renameSync(`${folder}/next`, `${folder}/progress`);
}, 200);

await Promise.all([
  follow('map', { all: true }),
  follow('customer', { filter: 'key == :truck', parameters: { truck } }),
]).catch((error) => fail(error.stack));
