/* SPDX-License-Identifier: Apache-2.0 */
/** SQL as a node sees it. The language and the queries are in a child JVM. */
package io.sluice.sql.api;
