/* SPDX-License-Identifier: Apache-2.0 */
/** Saves the metadata and the offsets that a new cluster needs to continue a lost one. */
package io.sluice.backup.tiered;
