/* SPDX-License-Identifier: Apache-2.0 */
/** Finds the content that all logs of a cluster have at one instant, and keeps it for a backup: docs/internals/backups.md. */
package io.sluice.backup.cut;
