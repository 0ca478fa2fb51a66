/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import java.util.Optional;

/** A mistake of a statement's author. The message is one line that says what is wrong and what to do. */
public final class SqlException extends RuntimeException {
    private final transient Position position;

    public SqlException(String message) {
        this(message, null);
    }

    public SqlException(String message, Position position) {
        super(message.replaceAll("\\R", " "), null, false, false);
        this.position = position;
    }

    public Optional<Position> position() {
        return Optional.ofNullable(position);
    }

    /** The innermost place is the most exact one, so a position that is known stays. */
    public SqlException at(Position place) {
        return position == null ? new SqlException(getMessage(), place) : this;
    }
}
