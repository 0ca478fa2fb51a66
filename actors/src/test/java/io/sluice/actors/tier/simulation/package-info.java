/* SPDX-License-Identifier: Apache-2.0 */
/** Replicas with real logs and an object store, under faults that a seed chooses. */
package io.sluice.actors.tier.simulation;
