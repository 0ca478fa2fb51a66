/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import java.time.Duration;
import java.util.Optional;

/** An engine does not serve. The message is a sentence for users. It is no bug, so it has no stack trace. */
public final class EngineUnavailableException extends RuntimeException {
    private final Duration retryAfter;

    /** @param retryAfter null if waiting does not help */
    EngineUnavailableException(String message, Duration retryAfter) {
        super(message, null, false, false);
        this.retryAfter = retryAfter;
    }

    /** Empty if waiting does not help. */
    public Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryAfter);
    }
}
