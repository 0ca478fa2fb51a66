/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.actors.coordinator.Response;
import io.sluice.log.ErrorCode;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.state.Resumption;

/** The answer to a {@link SessionRequest}. */
public sealed interface SessionResponse extends Response {
    @Override
    default SessionResponse failed(ErrorCode error) {
        return new Failed(error);
    }

    enum Done implements SessionResponse {
        INSTANCE
    }

    /** The connection owns the session, and its will is committed. */
    record Accepted(boolean sessionPresent, Resumption resumption) implements SessionResponse {}

    record Described(Clients.Page page) implements SessionResponse {}

    record Listed(Clients.Filters filters) implements SessionResponse {}

    /** The request will never succeed. */
    record Refused(Reason reason) implements SessionResponse {}

    /** The coordinator did not answer, so the request may or may not have had its effect. */
    record Failed(ErrorCode error) implements SessionResponse {
        /** The only failure which says that the request has had no effect. */
        public static final Failed PUT_OFF = new Failed(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    }
}
