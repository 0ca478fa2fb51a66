// SPDX-License-Identifier: Apache-2.0
/** @import { Positions } from '../resources/io/sluice/http/web/sluice.js' */

/**
 * @param {Positions} into
 * @param {Positions} positions
 */
export function merge(into, positions) {
  for (const topic in positions) Object.assign(into[topic] ??= {}, positions[topic]);
}

/**
 * Those of `positions` whose partitions `these` has too.
 *
 * @param {Positions} these
 * @param {Positions} positions
 */
export function only(these, positions) {
  /** @type {Positions} */
  const kept = {};
  for (const topic in positions) {
    for (const partition in positions[topic]) {
      if (these[topic]?.[partition] !== undefined) {
        merge(kept, { [topic]: { [partition]: positions[topic][partition] } });
      }
    }
  }
  return kept;
}
