/* SPDX-License-Identifier: Apache-2.0 */
/** Puts the rows of all partitions into the order of their times, and derives watermarks. It has no clock and no client. */
package io.sluice.sql.merge;
