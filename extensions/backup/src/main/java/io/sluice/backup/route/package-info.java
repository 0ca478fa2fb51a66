/* SPDX-License-Identifier: Apache-2.0 */
/** The routes that create, list, verify and delete backups. */
package io.sluice.backup.route;
