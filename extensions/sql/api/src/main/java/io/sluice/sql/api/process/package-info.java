/* SPDX-License-Identifier: Apache-2.0 */
/** The SQL process of a node: when it is needed, how it starts, and how the node asks it. */
package io.sluice.sql.api.process;
