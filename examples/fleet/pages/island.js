// SPDX-License-Identifier: Apache-2.0
// Draws the land on one canvas, and prepares a second one above it for the trucks.
/* global document, window, Path2D */
import { land } from './source.js';
/** @import { Place, Point } from './source.js' */

const PALETTE = ['#34d399', '#fbbf24', '#60a5fa', '#f472b6', '#a3e635', '#fb923c', '#a78bfa', '#22d3ee'];
export const COLOURS = new Map(land.towns.map((town, i) => [town.name, PALETTE[i]]));
export const WHOLE_ISLAND = { x: 11_900, y: 7400, width: 25_000 };

const FAR = 100_000;
const below = /** @type {HTMLCanvasElement} */ (document.getElementById('land'));
export const above = /** @type {HTMLCanvasElement} */ (document.getElementById('trucks'));

/** @param {Point[]} points */
export function line(points) {
  const path = new Path2D();
  for (const { x, y } of points) path.lineTo(x, y);
  return path;
}

const coast = line(Array.from({ length: 361 }, (_, degrees) => {
  const angle = degrees * Math.PI / 180;
  const radius = 1 + 0.035 * Math.sin(5 * angle + 1) + 0.025 * Math.sin(9 * angle) + 0.012 * Math.sin(19 * angle + 2)
    + 0.006 * Math.sin(43 * angle);
  return { x: 11_900 + 11_100 * radius * Math.cos(angle), y: 7400 + 6900 * radius * Math.sin(angle) };
}));
const roads = new Path2D();
for (const road of land.roads) roads.addPath(line(road));

let view = WHOLE_ISLAND;

/** The size of a pixel, in metres. */
export function pixel() {
  return view.width / Math.min(above.clientWidth, above.clientHeight * 1.55);
}

/**
 * The point of the land under the mouse.
 * @param {MouseEvent} event
 */
export function pointAt(event) {
  return {
    x: view.x + (event.offsetX - above.clientWidth / 2) * pixel(),
    y: view.y + (event.offsetY - above.clientHeight / 2) * pixel(),
  };
}

/**
 * Empties a canvas, and returns a context whose unit is the metre.
 * @param {HTMLCanvasElement} canvas
 */
export function cleared(canvas) {
  const width = Math.round(canvas.clientWidth * window.devicePixelRatio);
  const height = Math.round(canvas.clientHeight * window.devicePixelRatio);
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  const context = canvas.getContext('2d');
  const scale = window.devicePixelRatio / pixel();
  context.resetTransform();
  context.clearRect(0, 0, width, height);
  context.setTransform(scale, 0, 0, scale, width / 2 - view.x * scale, height / 2 - view.y * scale);
  context.lineJoin = 'round';
  context.lineCap = 'round';
  return context;
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Path2D} path
 * @param {string} colour
 * @param {number} width in metres
 */
export function stroke(context, path, colour, width) {
  context.strokeStyle = colour;
  context.lineWidth = width;
  context.stroke(path);
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Point} centre
 * @param {string} colour
 * @param {number} radius in pixels
 */
export function dot(context, centre, colour, radius) {
  context.fillStyle = colour;
  context.beginPath();
  context.arc(centre.x, centre.y, radius * pixel(), 0, 2 * Math.PI);
  context.fill();
}

/**
 * The half of the plane that is nearer to the town than to the other one.
 * @param {Place} town
 * @param {Place} other
 */
function half(town, other) {
  const angle = Math.atan2(town.y - other.y, town.x - other.x);
  return line([[0, 1], [1, 1], [1, -1], [0, -1], [0, 1]].map(([ahead, aside]) => ({
    x: (town.x + other.x) / 2 + FAR * (ahead * Math.cos(angle) - aside * Math.sin(angle)),
    y: (town.y + other.y) / 2 + FAR * (ahead * Math.sin(angle) + aside * Math.cos(angle)),
  })));
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Place} town
 */
function drawRegion(context, town) {
  const halves = land.towns.filter((other) => other !== town).map((other) => half(town, other));
  context.save();
  for (const path of [coast, ...halves]) context.clip(path);
  context.fillStyle = `${COLOURS.get(town.name)}1a`;
  context.fill(coast);
  for (const path of halves) stroke(context, path, '#0a152299', 2 * pixel());
  context.restore();
}

/**
 * Names go above the trucks, which would otherwise hide them.
 * @param {CanvasRenderingContext2D} context
 */
export function drawNames(context) {
  const size = pixel();
  for (const place of [...land.villages, ...land.towns]) {
    const town = COLOURS.has(place.name);
    dot(context, place, '#0a1522', town ? 7 : 4);
    dot(context, place, town ? '#f8fafc' : '#93a4b8', town ? 4.5 : 2.5);
    if (!town && size > 50) continue;
    context.save();
    context.translate(place.x, place.y);
    context.scale(size, size);
    context.font = town ? '600 14px system-ui, sans-serif' : '11px system-ui, sans-serif';
    Object.assign(context, { textAlign: 'center', strokeStyle: '#14202e', lineWidth: 4 });
    context.strokeText(place.name, 0, town ? -14 : -10);
    context.fillText(place.name, 0, town ? -14 : -10);
    context.restore();
  }
}

/** @param {Point & { width: number }} [next] the middle and the width of what to show */
export function lookAt(next = view) {
  view = next;
  const context = cleared(below);
  stroke(context, coast, '#0c1a2a', 1500);
  stroke(context, coast, '#0f2135', 700);
  context.fillStyle = '#18242f';
  context.fill(coast);
  for (const town of land.towns) drawRegion(context, town);
  stroke(context, coast, '#3c5872', 1.5 * pixel());
  stroke(context, roads, '#0d1722', 290);
  stroke(context, roads, '#33465a', pixel());
}

window.addEventListener('resize', () => lookAt());
