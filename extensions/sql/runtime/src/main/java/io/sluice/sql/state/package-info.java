/* SPDX-License-Identifier: Apache-2.0 */
/** RocksDB in the SQL process: its library, its memory and its folders. */
package io.sluice.sql.state;
