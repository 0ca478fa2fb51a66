// SPDX-License-Identifier: Apache-2.0
/** How far behind a group is, as far as it is known. */
import { count } from './format.js';

/** A group whose oldest unread record is older has fallen behind. */
export const LATE_SECONDS = 15 * 60;

/** Each restore of the cluster adds this to the offsets of new records (`OffsetJumps`). */
export const JUMP = 1e14;

/** How many offsets of a range were not jumped over. @param {number} from @param {number} to */
export const between = (from, to) => Math.max(0, to - from - Math.round((to - from) / JUMP) * JUMP);

/** A share group is shown as a queue. @param {{ group: string, type?: string }} entry */
export const pageOf = (entry) => `#/${entry.type === 'share' ? 'queues' : 'groups'}/${encodeURIComponent(entry.group)}`;

/** @typedef {{ topic: string, partition: number, offset: number, lag: number | null, lagSeconds: number | null }} Offset */
/** A consumer group has offsets, and a queue has a backlog. @typedef {{ offsets?: Offset[], backlog?: { waiting: number | null }[] }} Progress */

/**
 * @param {Progress} group
 * @returns {{ records: number | null, seconds: number | null, text: string }} null where no leader could be asked; the text has ≥ where some could not
 */
export function lagOf({ offsets = [], backlog }) {
  const all = backlog?.map(({ waiting }) => waiting) ?? offsets.map(({ lag }) => lag);
  const known = all.filter((lag) => lag != null);
  if (!known.length) return { records: null, seconds: null, text: count(null) };
  const records = known.reduce((sum, lag) => sum + lag, 0);
  const seconds = backlog ? null : offsets.reduce((longest, { lagSeconds }) => Math.max(longest, lagSeconds ?? 0), 0);
  return { records, seconds, text: `${known.length < all.length ? '≥ ' : ''}${count(records)}${backlog ? ' waiting' : ''}` };
}
