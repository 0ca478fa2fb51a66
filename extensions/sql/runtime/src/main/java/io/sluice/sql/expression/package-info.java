/* SPDX-License-Identifier: Apache-2.0 */
/** Checks the types of expressions and turns them into evaluators. No source code is generated. */
package io.sluice.sql.expression;
