/* SPDX-License-Identifier: Apache-2.0 */
/** Connects share partitions to the cluster: their settings from the metadata, and the relays for consumers, stored state and dead letters. */
package io.sluice.queues.share;
