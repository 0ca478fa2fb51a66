/* SPDX-License-Identifier: Apache-2.0 */
/** The JVM that a node starts for SQL: its parts, its threads, and the private HTTP port on which the node asks it. */
package io.sluice.sql.process;
