/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import java.util.concurrent.CompletableFuture;

/** The coordinators of the whole cluster, as a connection sees them. Thread-safe. */
@FunctionalInterface
public interface SessionAccess {
    /**
     * Repeats a request for some time while no coordinator answers, and a {@link SessionRequest.Disconnect} until one does.
     *
     * @return never fails; no attempt starts after it has been cancelled
     */
    CompletableFuture<SessionResponse> ask(SessionRequest request);
}
