/* SPDX-License-Identifier: Apache-2.0 */
/** Saves the metadata of a cluster, and restores a lost one from a whole backup or from its tiered topics. */
package io.sluice.cluster.backup;
