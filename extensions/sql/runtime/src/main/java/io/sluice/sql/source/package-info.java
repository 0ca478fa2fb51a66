/* SPDX-License-Identifier: Apache-2.0 */
/** Streams and tables: what their definitions say, and how their records become rows and back. */
package io.sluice.sql.source;
