/* SPDX-License-Identifier: Apache-2.0 */
/** A cluster that is backed up under load, loses all its disks, and is restored. */
package io.sluice.system.backup;
