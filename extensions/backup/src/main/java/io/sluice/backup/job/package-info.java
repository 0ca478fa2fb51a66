/* SPDX-License-Identifier: Apache-2.0 */
/** The jobs that create, verify and delete whole backups, and their schedule. The controller's node runs them. */
package io.sluice.backup.job;
