/* SPDX-License-Identifier: Apache-2.0 */
/** The format {@code AVRO}. */
package io.sluice.sql.format.avro;
