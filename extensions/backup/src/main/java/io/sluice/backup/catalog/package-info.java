/* SPDX-License-Identifier: Apache-2.0 */
/** Which whole backups a store has, and which objects they use. Everything here blocks, and needs only the store. */
package io.sluice.backup.catalog;
