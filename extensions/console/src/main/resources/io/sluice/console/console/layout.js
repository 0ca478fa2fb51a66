// SPDX-License-Identifier: Apache-2.0
/**
 * Places a directed graph in layers from left to right (Sugiyama's method). Each arrow has a place of its own in every layer that it crosses, and the first holds its label.
 * So no label covers another, and no arrow runs under a box.
 */

/** @typedef {{ layer: number, height: number, y: number, left: Place[], right: Place[] }} Place */
/** @typedef {{ x: number, y: number }} Point */

/** @typedef {{ width: number, height: number }} Size */

const GAP = { x: 22, y: 10, part: 28 };
const SWEEPS = 8;

/**
 * @param {string[]} ids
 * @param {{ from: string, to: string }[]} arrows
 * @param {Size} box
 * @param {Size} label
 * @returns {{ width: number, height: number, boxes: Map<string, Point>, arrows: { label: Point, path: string, isReversed: boolean }[] }} points are the middle of a left edge
 */
export function layout(ids, arrows, box, label) {
  const left = (/** @type {number} */ layer) => Math.ceil(layer / 2) * (box.width + GAP.x) + Math.floor(layer / 2) * (label.width + GAP.x);
  const pointOf = (/** @type {Place} */ { layer, y }) => ({ x: left(layer), y });
  const { sorted, edges } = withoutCycles(ids, arrows);
  const places = new Map(ids.map((id) => [id, placeOf(0, box.height)]));
  const ends = edges.map(({ from, to }) => [places.get(from), places.get(to)]);
  for (const place of sorted.map((id) => places.get(id))) place.layer = Math.max(0, ...ends.filter(([, to]) => to === place).map(([from]) => from.layer + 2));
  // what nothing writes to stands right before its first reader
  for (const place of [...places.values()].filter(({ layer }) => layer === 0)) {
    const readers = ends.filter(([from]) => from === place).map(([, to]) => to.layer - 2);
    place.layer = readers.length ? Math.min(...readers) : 0;
  }
  const chains = ends.map(([from, to]) => chain(from, to, label.height));
  let height = 0;
  for (const part of connected([...places.values()])) height = arrange(part, height) + GAP.part;
  const last = Math.max(0, ...[...places.values()].map(({ layer }) => layer));
  return {
    width: left(last) + box.width,
    height: Math.max(0, height - GAP.part),
    boxes: new Map(ids.map((id) => [id, pointOf(places.get(id))])),
    arrows: chains.map((each, i) => ({ label: pointOf(each[1]), path: pathOf(each, left), isReversed: edges[i].from !== arrows[i].from })),
  };
}

/** @returns {Place} */
const placeOf = (/** @type {number} */ layer, /** @type {number} */ height) => ({ layer, height, y: 0, left: [], right: [] });

/** Turns the arrows that lead back, such as from dead letters to the queue that reads them again. @param {string[]} ids @param {{ from: string, to: string }[]} arrows */
function withoutCycles(ids, arrows) {
  const seen = new Set();
  /** @type {string[]} */
  const sorted = [];
  const visit = (/** @type {string} */ id) => {
    if (seen.has(id)) return;
    seen.add(id);
    arrows.filter(({ from }) => from === id).forEach(({ to }) => visit(to));
    sorted.unshift(id);
  };
  [...ids.filter((id) => !arrows.some(({ to }) => to === id)), ...ids].forEach(visit);
  return { sorted, edges: arrows.map(({ from, to }) => (sorted.indexOf(from) < sorted.indexOf(to) ? { from, to } : { from: to, to: from })) };
}

/** @param {Place} from @param {Place} to @param {number} labelHeight */
function chain(from, to, labelHeight) {
  const all = [from, ...Array.from({ length: to.layer - from.layer - 1 }, (_, i) => placeOf(from.layer + 1 + i, i ? GAP.y : labelHeight)), to];
  all.slice(1).forEach((place, i) => {
    all[i].right.push(place);
    place.left.push(all[i]);
  });
  return all;
}

/** The largest part first. @param {Place[]} places */
function connected(places) {
  const seen = new Set();
  /** @param {Place} place @returns {Place[]} */
  const reach = (place) => (seen.has(place) ? [] : seen.add(place) && [place, ...[...place.right, ...place.left].flatMap(reach)]);
  return places.map(reach).filter((part) => part.length).sort((a, b) => b.length - a.length);
}

/** Moves each place towards its neighbours, layer by layer in both directions. @param {Place[]} part @param {number} top @returns {number} the bottom */
function arrange(part, top) {
  const layers = [...new Set(part.map(({ layer }) => layer))].sort((a, b) => a - b).map((number) => part.filter(({ layer }) => layer === number));
  for (let sweep = 0; sweep <= SWEEPS; sweep++) {
    const side = sweep % 2 ? 'right' : 'left';
    for (const layer of sweep % 2 ? [...layers].reverse() : layers) {
      for (const place of layer) {
        const near = sweep < SWEEPS ? place[side] : anchorsOf(place);
        if (near.length) place.y = near.reduce((sum, { y }) => sum + y, 0) / near.length;
      }
      separate(layer.sort((a, b) => a.y - b.y));
    }
  }
  const shift = top - Math.min(...part.map(({ y, height }) => y - height / 2));
  part.forEach((place) => (place.y = Math.round(place.y + shift)));
  return Math.max(...part.map(({ y, height }) => y + height / 2));
}

/** In the end boxes stay, and an arrow runs level with the end that it has to itself. @param {Place} place */
function anchorsOf({ layer, left: [from], right: [to] }) {
  if (layer % 2 === 0) return [];
  return to.left.length === 1 ? [to] : from.right.length === 1 ? [from] : [from, to];
}

/** Places that overlap become a block around their mean. @param {Place[]} layer in their order */
function separate(layer) {
  let taken = 0;
  const offsets = layer.map(({ height }) => (taken += height + GAP.y) - height / 2);
  /** @type {{ sum: number, size: number }[]} */
  const blocks = [];
  layer.forEach(({ y }, i) => {
    const block = { sum: y - offsets[i], size: 1 };
    while (blocks.length && blocks.at(-1).sum / blocks.at(-1).size > block.sum / block.size) {
      const { sum, size } = blocks.pop();
      block.sum += sum;
      block.size += size;
    }
    blocks.push(block);
  });
  blocks.flatMap(({ sum, size }) => Array(size).fill(sum / size)).forEach((start, i) => (layer[i].y = start + offsets[i]));
}

/** Straight through each layer, and curved between them. @param {Place[]} places @param {(layer: number) => number} left */
function pathOf(places, left) {
  return `M${left(places[0].layer + 1) - GAP.x},${places[0].y}` + places.slice(1).map(({ layer, y }, i) => {
    const middle = left(layer) - GAP.x / 2;
    return `C${middle},${places[i].y} ${middle},${y} ${left(layer)},${y}${i < places.length - 2 ? `H${left(layer + 1) - GAP.x}` : ''}`;
  }).join('');
}
