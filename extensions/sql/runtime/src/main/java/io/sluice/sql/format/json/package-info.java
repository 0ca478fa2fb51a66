/* SPDX-License-Identifier: Apache-2.0 */
/** The formats {@code JSON} and {@code JSON_SR}. */
package io.sluice.sql.format.json;
