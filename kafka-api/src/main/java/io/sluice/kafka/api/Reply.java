/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.api;

/** The way back for one request. One of the first three methods is called, once, from any thread; only a failure may add a {@link #close}. Responses leave in request order. */
public interface Reply {
    void send(Response response);

    /** The request has no response (Produce with {@code acks=0}); those after it may go on. */
    void nothing();

    /** Closes the connection, with a line in the log that says why. */
    void close(String reason);

    /**
     * What to do if the connection ends before the answer is there: nobody waits for it any more, so that a wait should be given up. To
     * be called on {@link RequestContext#eventLoop}, at most once; it is run there, too. The request must be answered nevertheless.
     */
    void whenGone(Runnable giveUp);

    /**
     * Wraps a later step of the request, so that its failure closes the connection. An event loop or a future would
     * swallow it, and the client would wait for ever.
     */
    default Runnable guarded(Runnable step) {
        return guarded(step, () -> {});
    }

    /** @param cleanUp runs after a failure */
    default Runnable guarded(Runnable step, Runnable cleanUp) {
        return () -> {
            try {
                step.run();
            } catch (RuntimeException | Error failure) {
                close("failed: " + failure);
                cleanUp.run();
            }
        };
    }
}
