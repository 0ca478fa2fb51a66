// SPDX-License-Identifier: Apache-2.0
/** The sizes of what is tiered. */
import { bytes } from './format.js';

/** @typedef {{ bytes: number, pendingBytes: number }} Tier */

/** What is uploaded may be on disk too, so the size on disk is no part of this sum. @param {Tier} tier */
export const totalBytes = (tier) => tier.bytes + tier.pendingBytes;

/** The size of a topic: "12 MiB", or "12 MiB local of 40 GiB". @param {{ bytes: number | null, tier?: Tier }} topic */
export const sizeOf = (topic) => bytes(topic.bytes) + (topic.tier ? ` local of ${bytes(totalBytes(topic.tier))}` : '');
