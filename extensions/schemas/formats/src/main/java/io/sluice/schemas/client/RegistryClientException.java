/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.client;

/** The registry refused a request or did not answer. Unlike a {@code SchemaException}, this is no fault of a record. */
public final class RegistryClientException extends RuntimeException {
    public static final int FOREIGN_ID = 42205;

    private final int code;
    private final boolean retriable;

    RegistryClientException(String message, int code, boolean retriable, Throwable cause) {
        super(message, cause);
        this.code = code;
        this.retriable = retriable;
    }

    /** The {@code error_code}, such as 40901. The HTTP status if the response has none, and 0 without a response. */
    public int code() {
        return code;
    }

    /** Whether the same request may succeed later. */
    public boolean isRetriable() {
        return retriable;
    }
}
