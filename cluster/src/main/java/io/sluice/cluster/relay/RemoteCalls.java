/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.relay;

import io.sluice.log.ErrorCode;
import java.util.concurrent.CompletableFuture;

/** Takes the requests of relays to other brokers over the broker link. Any thread; nothing blocks. */
@FunctionalInterface
public interface RemoteCalls {
    /**
     * Tries once. The error is {@code COORDINATOR_NOT_AVAILABLE} if the request was not sent, and {@code NOT_COORDINATOR} if it may have
     * arrived.
     *
     * @param relay the name of the relay on the other broker
     * @return never completes with an exception; cancel it when nobody waits any more
     */
    CompletableFuture<Result> call(int broker, String relay, byte[] request);

    /** An encoded response, or why there is none. */
    record Result(ErrorCode error, byte[] response) {
        public static Result of(byte[] response) {
            return new Result(ErrorCode.NONE, response);
        }

        public static Result failed(ErrorCode error) {
            return new Result(error, new byte[0]);
        }
    }
}
