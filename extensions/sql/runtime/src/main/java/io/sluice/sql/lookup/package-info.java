/* SPDX-License-Identifier: Apache-2.0 */
/** Lookups: queries for the rows that a stream or table has now. */
package io.sluice.sql.lookup;
