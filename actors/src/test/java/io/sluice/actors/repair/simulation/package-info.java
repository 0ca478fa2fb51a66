/* SPDX-License-Identifier: Apache-2.0 */
/** Replicas with real logs whose files are damaged, under faults that a seed chooses. */
package io.sluice.actors.repair.simulation;
