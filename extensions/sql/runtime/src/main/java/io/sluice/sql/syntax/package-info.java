/* SPDX-License-Identifier: Apache-2.0 */
/** From the text of a script to syntax trees, and from expressions back to text. */
package io.sluice.sql.syntax;
