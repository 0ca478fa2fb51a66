// SPDX-License-Identifier: Apache-2.0
/** Draws the graph of the map. Boxes and labels are HTML, so that they can be reached with the keyboard and long names are cut. */
import { h, mark, s, say } from './dom.js';
import { rate, seconds, short } from './format.js';
import { LATE_SECONDS } from './lag.js';
import { layout } from './layout.js';
import { mapPage } from './navigation.js';

/** @typedef {import('./flows.js').Box} Box */
/** @typedef {import('./flows.js').Arrow} Arrow */

const BOX = { width: 164, height: 78 };
const LABEL = { width: 112, height: 34 };
/** On a phone the data flows downwards. */
const NARROW = matchMedia('(max-width: 700px)');
const MARGINS = 42;
const ZOOM_MIN = 0.75;
const KINDS = {
  source: 'source connector', sink: 'sink connector', query: 'SQL query', streams: 'streams group', more: '',
};

export class Drawing {
  #sheet = h('div', { class: 'graph' });
  element = h('div', { class: 'scroll canvas', tabindex: '0', role: 'region', 'aria-label': 'Map of the data' }, this.#sheet);
  /** The boxes and arrows that are drawn. While they stay, only the figures change. */
  #shape = '';
  /** @type {{ boxes: HTMLElement[], labels: HTMLElement[], paths: SVGElement[] }} */
  #drawn;

  /** @param {import('./flows.js').Flows} flows @param {string} [focus] */
  update(flows, focus) {
    const inOrder = (/** @type {Map<string, any>} */ all) => [...all.keys()].sort().map((key) => all.get(key));
    const [boxes, arrows] = [inOrder(flows.boxes), inOrder(flows.arrows)];
    const shape = JSON.stringify([NARROW.matches, boxes.map(({ id, kind }) => [id, kind]), arrows.map(({ from, to }) => [from, to])]);
    if (shape !== this.#shape) this.#draw(boxes, arrows, focus);
    this.#shape = shape;
    // a map that is a little too wide shrinks, and a wider one scrolls
    const fit = (this.element.clientWidth - MARGINS) / parseInt(this.#sheet.style.width);
    this.#sheet.style.setProperty('zoom', String(fit < ZOOM_MIN ? 1 : Math.min(1, fit)));
    boxes.forEach((box, i) => fill(this.#drawn.boxes[i], box));
    arrows.forEach((arrow, i) => {
      const level = arrow.lagSeconds > LATE_SECONDS ? 'warn' : arrow.rate > 0 && 'flowing';
      const [ends, above, below] = this.#drawn.labels[i].children;
      say(ends, `From ${flows.boxes.get(arrow.from).name} to ${flows.boxes.get(arrow.to).name}: `);
      say(above, arrow.rate == null ? '' : rate(arrow.rate));
      say(below, arrow.isDead ? 'dead letters' : arrow.lag == null ? '' : `lag ${short(arrow.lag)}${arrow.lagSeconds >= 1 ? ` · ${seconds(arrow.lagSeconds)}` : ''}`);
      for (const element of [this.#drawn.labels[i], this.#drawn.paths[i]]) mark(element, 'data-level', level);
    });
  }

  /** @param {Box[]} boxes @param {Arrow[]} arrows @param {string} [focus] */
  #draw(boxes, arrows, focus) {
    /** @template {Record<string, any>} T @param {T} it @returns {T} */
    const turned = (it) => (NARROW.matches ? { ...it, x: it.y, y: it.x, width: it.height, height: it.width } : it);
    const { width, height, ...placed } = turned(layout(boxes.map(({ id }) => id), arrows, turned(BOX), turned(LABEL)));
    const frame = (/** @type {{ x: number, y: number }} */ { x, y }, /** @type {typeof BOX} */ size) => turned({ ...turned(size), x, y: y - turned(size).height / 2 });
    const isFirst = !this.#drawn;
    this.#drawn = {
      boxes: boxes.map((box) => put(boxOf(box, box.id === focus), frame(placed.boxes.get(box.id), BOX))),
      labels: placed.arrows.map(({ label }) => put(h('p', { class: 'label' }, h('span', { class: 'hidden' }), h('b'), h('small')), frame(label, LABEL))),
      paths: placed.arrows.map(({ path, isReversed }, i) => s('path', { d: path, class: arrows[i].isDead ? 'arrow dead' : 'arrow', [isReversed ? 'marker-start' : 'marker-end']: 'url(#tip)' })),
    };
    const tip = s('marker', { id: 'tip', viewBox: '0 0 8 8', refX: 8, refY: 4, markerWidth: 8, markerHeight: 8, markerUnits: 'userSpaceOnUse', orient: 'auto-start-reverse' }, s('path', { d: 'M0,0L8,4L0,8Z' }));
    // Tab follows the data from left to right
    const tabbed = [...this.#drawn.boxes].sort((a, b) => parseInt(a.style.left) - parseInt(b.style.left) || parseInt(a.style.top) - parseInt(b.style.top));
    Object.assign(this.#sheet.style, { width: `${width}px`, height: `${height}px` });
    this.#sheet.replaceChildren(s('svg', { width, height, 'aria-hidden': 'true' }, tip, s('g', { transform: NARROW.matches && 'matrix(0 1 1 0 0 0)' }, this.#drawn.paths)), ...tabbed, ...this.#drawn.labels);
    if (isFirst && focus) this.element.scrollLeft = frame(placed.boxes.get(focus), BOX).x - (this.element.clientWidth - BOX.width) / 2;
  }
}

/** The policy of the page allows no attribute `style`, but scripts may set properties. @param {HTMLElement} element @param {{ x: number, y: number, width: number, height: number }} frame */
function put(element, { x, y, width, height }) {
  Object.assign(element.style, { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` });
  return element;
}

/** @param {Box} box @param {boolean} isFocus */
function boxOf({ kind, name, href, focus }, isFocus) {
  const target = s('svg', { viewBox: '0 0 16 16', 'aria-hidden': 'true' }, s('circle', { cx: 8, cy: 8, r: 4.5 }), s('path', { d: 'M8,1v4M8,11v4M1,8h4M11,8h4' }));
  return h('div', { class: 'box', 'data-kind': kind, 'aria-current': isFocus && 'true' }, h('small', { class: 'kind' }, KINDS[kind] ?? kind), h(href ? 'a' : 'span', { class: 'name', href, title: name }), h('small'),
    focus && !isFocus && h('a', { class: 'focus', href: mapPage(...focus), title: 'Show its neighbours', 'aria-label': `Neighbours of ${name}` }, target));
}

/** @param {HTMLElement} element @param {Box} box */
function fill(element, { name, note, level }) {
  // a long name breaks after its dots
  if (!element.children[1].firstChild) element.children[1].append(...name.split(/(?<=[._])/).map((part) => h('span', null, part, h('wbr'))));
  say(element.children[2], note ?? '');
  mark(element, 'data-level', level);
}
