/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.relay;

import io.sluice.log.ErrorCode;
import java.util.function.Consumer;

/**
 * A service that runs on every node, as a {@link RequestRelay} sees it. Any thread may call these methods, and none of them
 * blocks. Decoding throws a runtime exception for a message that this release does not know.
 *
 * @param <Q> a request
 * @param <R> a response
 */
public interface RelayedService<Q, R> {
    /** Passes a request to the service on this node, which replies once. */
    void submit(Q request, Consumer<R> reply);

    /** Nobody waits any more for the request that was submitted with this {@code reply}. */
    default void abandon(Q request, Consumer<R> reply) {}

    /** In how many messages a response may be sent over remoting. */
    default int maxResponseChunks() {
        return 1;
    }

    /** The response that has nothing but this error. */
    R failed(Q request, ErrorCode error);

    /** What the request is about, for the log. */
    String subject(Q request);

    byte[] encode(Q request);

    Q decode(byte[] bytes);

    byte[] encodeResponse(Q request, R response);

    R decodeResponse(Q request, byte[] bytes);
}
