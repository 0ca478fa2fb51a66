/* SPDX-License-Identifier: Apache-2.0 */
/** Reads all partitions of the sources of a query with one consumer, and commits how far it has come. */
package io.sluice.sql.input;
