/* SPDX-License-Identifier: Apache-2.0 */
/** What an expression becomes once its types are known: a tree of small objects that compute a value from a row. */
package io.sluice.sql.evaluation;
