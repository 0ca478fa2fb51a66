/* SPDX-License-Identifier: Apache-2.0 */
/** Saves what a new cluster needs to continue the tiered topics of a lost one, and restores it. */
package io.sluice.cluster.backup;
