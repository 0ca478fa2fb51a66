/* SPDX-License-Identifier: Apache-2.0 */
/** The formats {@code PROTOBUF} and {@code PROTOBUF_NOSR}. */
package io.sluice.sql.format.protobuf;
