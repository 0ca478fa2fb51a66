/* SPDX-License-Identifier: Apache-2.0 */
/** The aggregate functions. */
package io.sluice.sql.aggregate;
