/* SPDX-License-Identifier: Apache-2.0 */
/** From a query's syntax tree to steps with checked types. Nothing here reads or writes a record. */
package io.sluice.sql.plan;
