/* SPDX-License-Identifier: Apache-2.0 */
/** {@code sluice sql}. */
package io.sluice.cli.sql;
