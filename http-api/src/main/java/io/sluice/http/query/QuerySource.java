/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.query;

import akka.stream.javadsl.Source;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.security.access.Access;
import java.util.OptionalLong;

/** Runs the frame {@code query}. A service offers it as one of its parts. */
@FunctionalInterface
public interface QuerySource {
    /**
     * Runs one query each time the source is run. It completes after the last row, and fails with a {@link
     * io.sluice.http.route.ProblemException}, also when the caller loses a right. Sessions and quotas are left to the
     * protocol.
     *
     * @param request has {@code sql}, and perhaps {@code parameters}, {@code settings} and {@code variables}. To
     *     resume, it also has {@code run}, and in {@code delivered} the number of rows so far. With a grant, it has
     *     {@code subject}
     * @param position where to resume the run
     */
    Source<QueryEvent, ?> open(Access caller, ObjectNode request, OptionalLong position);
}
