/* SPDX-License-Identifier: Apache-2.0 */
/** The types of SQL, their values, and the conversions between them. */
package io.sluice.sql.type;
