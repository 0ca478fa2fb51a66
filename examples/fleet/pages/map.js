// SPDX-License-Identifier: Apache-2.0
// The dispatcher's map: all trucks, or those of one region.
/* global document, requestAnimationFrame */
import { above, cleared, COLOURS, dot, drawNames, lookAt, pixel, pointAt, WHOLE_ISLAND } from './island.js';
import { follow, land, PERIOD_MS, post, show } from './source.js';
import { showSums } from './sums.js';
/** @import { Position } from './source.js' */

/** A larger fleet is drawn as pixels, and less often, so that the page keeps up with the stream. */
const SMALL_FLEET = 3000;
const RGB = new Map([...COLOURS].map(([region, hex]) => [region, hex.match(/\w\w/g).map((n) => parseInt(n, 16))]));

/** @type {Map<number, Position>} The latest position of each truck. */
export const trucks = new Map();

let subscription = new AbortController();
let isFiltered = false;
let watchedSince = 0;
let newest = 0;
/** @type {number | undefined} */
let chosen;
let received = { since: Date.now(), count: 0, delayMs: 0 };

/** @param {Position} position */
function onPosition(position) {
  // With QoS 1, older positions can arrive again.
  if (position.seq <= (trucks.get(position.truck)?.seq ?? 0)) return;
  trucks.set(position.truck, position);
  newest = Math.max(newest, position.ts);
  if (position.ts >= watchedSince) {
    received.count++;
    received.delayMs += Date.now() - position.ts;
  }
}

/** @param {string} [region] */
function watch(region) {
  subscription.abort();
  subscription = new AbortController();
  trucks.clear();
  watchedSince = Date.now();
  isFiltered = region !== undefined;
  const town = land.towns.find(({ name }) => name === region);
  lookAt(town ? { x: town.x, y: town.y, width: 12_000 } : WHOLE_ISLAND);
  // Each truck reports within a period. A snapshot would first read the whole archive.
  follow({
    topic: 'positions',
    from: { timestamp: watchedSince - PERIOD_MS },
    filter: region && `$.region == ${JSON.stringify(region)}`,
    signal: subscription.signal,
  }, onPosition);
}

/**
 * Sets a pixel for each truck, which costs far less than a shape. Several trucks make it brighter.
 * @param {CanvasRenderingContext2D} context
 */
function drawPixels(context) {
  const { width, height } = context.canvas;
  const { a: scale, e: left, f: top } = context.getTransform();
  const image = context.createImageData(width, height);
  for (const { x, y, region } of trucks.values()) {
    const column = Math.floor(left + x * scale);
    const row = Math.floor(top + y * scale);
    if (column < 0 || column >= width || row < 0 || row >= height || !RGB.has(region)) continue;
    const at = 4 * (row * width + column);
    image.data.set(RGB.get(region), at);
    image.data[at + 3] += 170;
  }
  context.putImageData(image, 0, 0);
}

function draw() {
  if (isFiltered) {
    // The filter hides the positions of a truck that has left the region.
    for (const { truck, ts } of trucks.values()) {
      if (ts < newest - 2 * PERIOD_MS) trucks.delete(truck);
    }
  }
  const context = cleared(above);
  const small = trucks.size <= SMALL_FLEET;
  if (small) trucks.forEach((position) => dot(context, position, COLOURS.get(position.region), 2));
  else drawPixels(context);
  drawNames(context);
  if (trucks.has(chosen)) {
    dot(context, trucks.get(chosen), '#ffffff50', 11);
    dot(context, trucks.get(chosen), '#fff', 4);
  }
  setTimeout(() => requestAnimationFrame(draw), small ? 200 : 500);
}

function showFigures() {
  const { since, count, delayMs } = received;
  received = { since: Date.now(), count: 0, delayMs: 0 };
  show('count', trucks.size.toLocaleString('en'));
  show('rate', Math.round(count * 1000 / (received.since - since)).toLocaleString('en'));
  show('delay', count ? `${Math.round(delayMs / count)} ms` : '–');
}

/** @param {MouseEvent} event */
async function choose(event) {
  const { x, y } = pointAt(event);
  const link = /** @type {HTMLAnchorElement} */ (document.getElementById('link'));
  let nearest = 20 * pixel();
  chosen = undefined;
  link.hidden = true;
  for (const position of trucks.values()) {
    const distance = Math.hypot(position.x - x, position.y - y);
    if (distance < nearest) [nearest, chosen] = [distance, position.truck];
  }
  const truck = chosen;
  if (truck === undefined) return;
  const response = await post(`/links/${truck}`);
  const href = await response.text();
  if (response.ok && truck === chosen) {
    Object.assign(link, { href, textContent: `Follow truck ${truck} as its customer`, hidden: false });
  }
}

above.addEventListener('click', choose);
setInterval(showFigures, PERIOD_MS);
showSums(watch);
watch();
draw();
