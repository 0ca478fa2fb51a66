/* SPDX-License-Identifier: Apache-2.0 */
/** The formats without field names: {@code DELIMITED}, {@code KAFKA} and {@code NONE}. */
package io.sluice.sql.format.plain;
