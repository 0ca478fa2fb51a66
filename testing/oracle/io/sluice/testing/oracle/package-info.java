/* SPDX-License-Identifier: Apache-2.0 */
/** Random SQL queries, and the results that a database gives for them. */
package io.sluice.testing.oracle;
