/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

/** A place in the text of a script. Both numbers start at 1. */
public record Position(int line, int column) {}
