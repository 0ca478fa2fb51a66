// SPDX-License-Identifier: Apache-2.0
/** What the nodes tell of themselves: version, uptime, disk, settings. */
import { samples } from './samples.js';

/**
 * @typedef {object} Details
 * @property {number} node
 * @property {number} leads
 * @property {number} replicas
 * @property {string} [version] missing, like the rest, if the node did not answer
 * @property {number} [uptimeSeconds]
 * @property {{ logs: number, uploaded?: number, free?: number, total?: number }} [disk]
 * @property {Record<string, string | null>} [settings]
 */

export const nodeDetails = () => samples.read('v1/nodes?details=true');

/** Settings whose values are not the same on all nodes that told theirs. @param {Details[]} nodes */
export function differing(nodes) {
  const known = nodes.filter((each) => each.settings);
  const names = new Set(known.flatMap((each) => Object.keys(each.settings)));
  return [...names].sort()
    .filter((name) => new Set(known.map((each) => each.settings[name])).size > 1)
    .map((name) => ({ name, values: new Map(known.map((each) => [each.node, each.settings[name] ?? null])) }));
}
