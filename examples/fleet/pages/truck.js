// SPDX-License-Identifier: Apache-2.0
// A customer's page. It asks for the whole topic, and the node applies the filter of the grant.
/* global window */
import { above, cleared, COLOURS, dot, drawNames, line, lookAt, pixel, stroke } from './island.js';
import { follow, land, show } from './source.js';
/** @import { Position } from './source.js' */

/** The node reads the whole fleet's positions of this time to find those of one truck. */
const HISTORY_MS = 20_000;
const TRAIL_POSITIONS = 150;

/** @type {Position[]} */
export const trail = [];

function draw() {
  const position = trail.at(-1);
  lookAt(position && { x: position.x, y: position.y, width: 7000 });
  const context = cleared(above);
  drawNames(context);
  if (!position) return;
  const colour = COLOURS.get(position.region);
  stroke(context, line(trail), colour, 4 * pixel());
  dot(context, position, `${colour}30`, 24);
  dot(context, position, '#fff', 9);
  dot(context, position, colour, 6);
  show('where', `Truck ${position.truck} is in the region of ${position.region}.`);
  show('speed', String(position.speed));
  const town = land.towns.find(({ name }) => name === position.region);
  show('distance', (Math.hypot(town.x - position.x, town.y - position.y) / 1000).toFixed(1));
  show('town', `km from ${town.name}`);
  show('seen', new Date(position.ts).toLocaleTimeString([], { hourCycle: 'h23' }));
}

window.addEventListener('resize', draw);
draw();
follow({ topic: 'positions', from: { timestamp: Date.now() - HISTORY_MS } }, (/** @type {Position} */ position) => {
  // With QoS 1, older positions can arrive again.
  if (position.seq <= (trail.at(-1)?.seq ?? 0)) return;
  if (trail.push(position) > TRAIL_POSITIONS) trail.shift();
  draw();
});
