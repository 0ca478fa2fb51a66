/* SPDX-License-Identifier: Apache-2.0 */
/** Restores a lost cluster from a whole backup, or from its tiered topics. */
package io.sluice.backup.restore;
