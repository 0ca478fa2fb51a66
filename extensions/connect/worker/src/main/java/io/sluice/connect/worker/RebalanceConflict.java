/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import org.apache.kafka.connect.runtime.distributed.RebalanceNeededException;
import org.apache.kafka.connect.runtime.rest.entities.ErrorMessage;

/** Answers 409 on every route before a rebalance. Connect answers 500 on some, and clients would not try again. */
public final class RebalanceConflict implements ExceptionMapper<RebalanceNeededException> {
    @Override
    public Response toResponse(RebalanceNeededException expected) {
        return Response.status(Response.Status.CONFLICT)
                .type(MediaType.APPLICATION_JSON)
                .entity(new ErrorMessage(409, "Cannot complete request because a rebalance is expected"))
                .build();
    }
}
