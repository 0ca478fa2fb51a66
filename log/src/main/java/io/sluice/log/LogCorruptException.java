/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

import java.io.IOException;

/** Stored data can't be trusted. The message names the file, the place and the cause. */
public sealed class LogCorruptException extends IOException permits DamagedRangeException {
    private final long offset;

    public LogCorruptException(String message) {
        this(message, -1);
    }

    public LogCorruptException(String message, long offset) {
        super(message);
        this.offset = offset;
    }

    /** An offset of the segment that should be checked, or -1. */
    public long offset() {
        return offset;
    }
}
