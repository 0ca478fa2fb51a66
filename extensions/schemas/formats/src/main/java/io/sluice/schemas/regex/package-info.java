/* SPDX-License-Identifier: Apache-2.0 */
/** Lets JSON Schema and SQL count the work of Java's regular expressions. */
package io.sluice.schemas.regex;
