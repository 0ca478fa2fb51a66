/* SPDX-License-Identifier: Apache-2.0 */
/** Streaming SQL. This package has what all others need: names, limits, settings and the error for a mistake. */
package io.sluice.sql;
