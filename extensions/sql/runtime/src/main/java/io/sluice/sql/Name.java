/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import java.util.Locale;

/**
 * The name of a source, column or field. Only {@code text} decides what it refers to.
 *
 * @param text in upper case, unless it was quoted
 * @param spelling as its author wrote it
 */
public record Name(String text, String spelling) {
    public static Name unquoted(String written) {
        return new Name(written.toUpperCase(Locale.ROOT), written);
    }

    public static Name quoted(String text) {
        return new Name(text, text);
    }

    /** The form that a statement can contain. */
    public String sql() {
        return "`" + text.replace("`", "``") + "`";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Name name && text.equals(name.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
