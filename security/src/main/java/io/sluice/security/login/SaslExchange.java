/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import io.sluice.security.identity.Identity;
import java.util.concurrent.CompletionStage;

/** The server's side of one SASL authentication. It knows the messages of a mechanism, but not how they are transported. */
public interface SaslExchange {
    /**
     * Processes the client's next message. Call it again only after a {@link Challenge}. The stage never fails, and it may
     * complete on another thread.
     */
    CompletionStage<Step> next(byte[] token);

    /** The response to one message. */
    sealed interface Step {}

    /** The client must answer these bytes. */
    record Challenge(byte[] bytes) implements Step {}

    /** @param bytes the last message to the client; may be empty */
    record Done(byte[] bytes, Identity identity) implements Step {}

    /**
     * The failure is already in the audit log.
     *
     * @param message for the client
     * @param retriable the credentials could not be checked. Close the connection without a response, because clients
     *     do not retry after an authentication error
     */
    record Failed(String message, boolean retriable) implements Step {
        public Failed(String message) {
            this(message, false);
        }
    }
}
