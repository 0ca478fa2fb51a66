/* SPDX-License-Identifier: Apache-2.0 */
/** The scalar and table functions: one class for each group, and the choice of the overload that fits a call. */
package io.sluice.sql.function;
