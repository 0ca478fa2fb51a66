/* SPDX-License-Identifier: Apache-2.0 */
/** {@code sluice sql}. */
package io.sluice.deploy.command.sql;
