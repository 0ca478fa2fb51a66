/* SPDX-License-Identifier: Apache-2.0 */
/** Examples of what has cost a query a value or a row: its error topic, and the processing log of its owner. */
package io.sluice.sql.errors;
