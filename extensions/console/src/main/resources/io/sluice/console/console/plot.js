// SPDX-License-Identifier: Apache-2.0
/** Small plots of a series, as SVG. The newest value is at the right edge. */
import { axis } from './axis.js';
import { clock } from './format.js';
import { h, mark, s, say } from './dom.js';

/** @typedef {{ at: number, value: number | null }} Point */
/** @typedef {{ points: Point[], last: number | null }} Series */
/** @typedef {import('./axis.js').Scale} Scale */

const SPARK = { width: 96, height: 20 };
const HEIGHT = 132;
const ROOM = { left: 60, right: 8, top: 8, bottom: 18 };
const SHORTEST_MS = 30_000;
/** Beyond this the axis has no seconds. */
const MINUTES_MS = 5 * 60_000;
/** The points of the node's history move a little with each answer. */
const SAME_MS = 400;

/** Runs of known values. */
function runs(/** @type {Point[]} */ points) {
  /** @type {Point[][]} */
  const found = [[]];
  for (const point of points) {
    if (point.value == null) found.push([]);
    else found[found.length - 1].push(point);
  }
  return found.filter((run) => run.length > 0);
}

/**
 * @param {Point[]} points
 * @param {(at: number) => number} x
 * @param {(value: number | null) => number} y
 * @param {number} floor
 */
function paths(points, x, y, floor) {
  let line = '';
  let area = '';
  for (const run of runs(points)) {
    const corners = run.map((point) => `${x(point.at).toFixed(1)},${y(point.value).toFixed(1)}`);
    if (run.length === 1) corners.push(`${(x(run[0].at) + 1).toFixed(1)},${y(run[0].value).toFixed(1)}`);
    line += `M${corners.join('L')}`;
    area += `M${x(run[0].at).toFixed(1)},${floor}L${corners.join('L')}V${floor}Z`;
  }
  return { line, area };
}

/** From the first known point, or earlier, to the last. */
function span(/** @type {Point[]} */ points) {
  const end = points.at(-1)?.at ?? Date.now();
  return [Math.min(points.find((point) => point.value != null)?.at ?? end, end - SHORTEST_MS), end];
}

/**
 * The node's history of a row. It has none if all values were 0, which a flat line would say no better.
 * @param {Element | null} before @param {number[]} times @param {(number | null)[] | null} values @param {Scale} scale @param {string} label
 */
export const trend = (before, times, values, scale, label) => values && spark(before, { points: times.map((at, i) => ({ at, value: values[i] })), last: null }, scale, label);

/**
 * A line without axes, for the row of a table. Only what begins at zero is filled: the area below anything else means nothing.
 * @param {Element | null} before the one that it gave before
 * @param {Series} series
 * @param {Scale} scale
 * @param {string} label
 */
export function spark(before, series, scale, label) {
  const svg = before ?? s('svg', { class: 'spark', viewBox: `0 0 ${SPARK.width} ${SPARK.height}`, preserveAspectRatio: 'none', role: 'img' }, s('path', { class: 'area' }), s('path', { class: 'line' }));
  const { points } = series;
  const [begin, end] = span(points);
  const { low, high } = axis(points.map((point) => point.value), scale);
  const { line, area } = paths(points, (at) => ((at - begin) / (end - begin)) * (SPARK.width - 2) + 1,
    (value) => SPARK.height - 1.5 - ((Number(value) - low) / (high - low)) * (SPARK.height - 4), SPARK.height - 1);
  mark(svg.children[0], 'd', low === 0 ? area : '');
  mark(svg.children[1], 'd', line);
  mark(svg, 'aria-label', label);
  return svg;
}

/** A plot with axes; pointer and arrow keys read single values. */
export class Plot {
  #series; #scale; #title;
  #grid = s('g'); #area = s('path', { class: 'area' }); #line = s('path', { class: 'line' });
  #cursor = s('g', { class: 'cursor', visibility: 'hidden' }, s('line'), s('circle', { r: 3 }));
  #svg = s('svg', { height: HEIGHT, tabindex: '0', role: 'img' }, this.#grid, this.#area, this.#line, this.#cursor);
  #now = h('output');
  /** @type {Point | null} */
  #chosen = null;
  /** @type {{ x: (at: number) => number, y: (value: number | null) => number, floor: number } | null} */
  #places = null;

  /**
   * @param {string} title
   * @param {Series} series
   * @param {Scale} scale
   */
  constructor(title, series, scale) {
    this.element = h('figure', { class: 'plot' }, h('figcaption', null, h('span', null, title), this.#now), this.#svg);
    this.#title = title;
    this.#series = series;
    this.#scale = scale;
    this.#svg.addEventListener('pointermove', (/** @type {PointerEvent} */ event) => this.#point(event.offsetX));
    this.#svg.addEventListener('pointerleave', () => this.#choose(null));
    this.#svg.addEventListener('blur', () => this.#choose(null));
    this.#svg.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => this.#key(event));
    this.observer = new ResizeObserver(() => this.update());
    this.observer.observe(this.element);
  }

  close() {
    this.observer.disconnect();
  }

  update() {
    const width = this.#svg.clientWidth;
    if (!width) return;
    mark(this.#svg, 'viewBox', `0 0 ${width} ${HEIGHT}`);
    const { points } = this.#series;
    const [begin, end] = span(points);
    const { low, high, lines } = axis(points.map((point) => point.value), this.#scale);
    const floor = HEIGHT - ROOM.bottom;
    const x = (/** @type {number} */ at) => ROOM.left + ((at - begin) / (end - begin)) * (width - ROOM.left - ROOM.right);
    const y = (/** @type {number | null} */ value) => floor - ((Number(value) - low) / (high - low)) * (floor - ROOM.top);
    this.#grid.replaceChildren(
      ...lines.flatMap(({ value, text }) => [s('line', { x1: ROOM.left, x2: width - ROOM.right, y1: y(value), y2: y(value) }), s('text', { x: ROOM.left - 6, y: y(value) + 4, 'text-anchor': 'end' }, text)]),
      ...[[begin, 'start'], [(begin + end) / 2, 'middle'], [end, 'end']].map(([at, anchor]) => s('text', { x: x(Number(at)), y: HEIGHT - 3, 'text-anchor': anchor }, clock(at).slice(0, end - begin > MINUTES_MS ? 5 : 8))));
    const { line, area } = paths(points, x, y, floor);
    mark(this.#area, 'd', low === 0 ? area : '');
    mark(this.#line, 'd', line);
    this.#places = { x, y, floor };
    this.#show();
  }

  get #known() {
    return this.#series.points.filter((point) => point.value != null);
  }

  #point(/** @type {number} */ offset) {
    const places = this.#places;
    if (!places) return;
    const near = (/** @type {Point} */ point) => Math.abs(places.x(point.at) - offset);
    this.#choose(this.#known.reduce((/** @type {Point | null} */ best, point) => (!best || near(point) < near(best) ? point : best), null));
  }

  #key(/** @type {KeyboardEvent} */ event) {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const known = this.#known;
    if (!step || !known.length) return;
    event.preventDefault();
    const at = this.#chosen ? known.filter((point) => point.at < this.#chosen.at - SAME_MS).length : known.length;
    this.#choose(known[Math.max(0, Math.min(known.length - 1, at + step))]);
  }

  #choose(/** @type {Point | null} */ point) {
    this.#chosen = point;
    this.#show();
  }

  #show() {
    const point = this.#chosen;
    mark(this.#cursor, 'visibility', point && this.#places ? 'visible' : 'hidden');
    const text = point ? `${this.#scale.format(point.value)} at ${clock(point.at)}` : this.#scale.format(this.#series.last);
    say(this.#now, text);
    mark(this.#svg, 'aria-label', `${this.#title}: ${text}`);
    if (!point || !this.#places) return;
    const { x, y, floor } = this.#places;
    const [line, dot] = this.#cursor.children;
    for (const [name, value] of Object.entries({ x1: x(point.at), x2: x(point.at), y1: ROOM.top, y2: floor })) mark(line, name, value);
    mark(dot, 'cx', x(point.at));
    mark(dot, 'cy', y(point.value));
  }
}
