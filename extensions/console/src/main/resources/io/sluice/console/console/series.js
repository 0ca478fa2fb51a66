// SPDX-License-Identifier: Apache-2.0
/** Values over time: the history that the node keeps, continued by what the page has seen itself. A null is a gap. */

/** @typedef {{ at: number, value: number | null }} Point */

/** A look right after another, because something was changed, is too short for a rate and adds no point. */
export const SHORTEST_MS = 1_000;
export const KEPT_MS = 15 * 60_000;
const GAP_MS = 8_000;

export class Series {
  /** @type {Point[]} */
  points = [];
  /** When it was last asked for. */
  used = 0;
  /** @type {Point[]} */
  #past = [];
  /** @type {(Point & { step?: number })[]} */
  #seen = [];
  /** Since when the page has looked without a break. */
  #since = Infinity;

  /** @param {number} at @param {number | null} [value] */
  add(at, value) {
    const last = this.#seen.at(-1);
    if (last && at - last.at < SHORTEST_MS) return;
    if (last && at - last.at > Math.max(GAP_MS, 3 * last.step)) {
      this.#seen.push({ at: at - 1, value: null });
      this.#since = Infinity;
    }
    this.#seen.push({ at, value: value ?? null, step: last ? at - last.at : 0 });
    while (this.#seen[0].at < at - KEPT_MS) this.#seen.shift();
    if (value != null) this.#since = Math.max(this.#seen[0].at, Math.min(this.#since, at));
    this.#join();
  }

  /** @param {number[]} times @param {(number | null)[] | null} [values] */
  remember(times, values) {
    this.#past = values?.some((value) => value != null) ? times.map((at, i) => ({ at, value: values[i] })) : [];
    this.#join();
  }

  #join() {
    this.points = this.#past.length ? [...this.#past.filter(({ at }) => at < this.#since), ...this.#seen.filter(({ at }) => at >= this.#since)] : this.#seen;
  }

  get last() {
    return this.points.at(-1)?.value ?? null;
  }
}
