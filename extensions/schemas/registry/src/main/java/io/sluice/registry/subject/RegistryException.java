/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.subject;

import java.util.concurrent.CompletionException;

/** The registry refuses a request. */
public final class RegistryException extends RuntimeException {
    private final RegistryError error;

    public RegistryException(RegistryError error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    public RegistryError error() {
        return error;
    }

    /** Whether a stage has failed with this error. */
    public static boolean is(Throwable failure, RegistryError error) {
        return unwrap(failure) instanceof RegistryException refusal && refusal.error == error;
    }

    public static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }
}
