/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.kafka.api.RequestContext;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;

/** The operations that a client may use, as responses report them (KIP-430). */
final class AuthorizedOperations {
    private AuthorizedOperations() {}

    static int topic(RequestContext context, String name) {
        return context.access().operations(Resource.topic(name));
    }

    /** None, unless the client may describe the cluster. */
    static int cluster(RequestContext context) {
        int operations = context.access().operations(Resource.CLUSTER);
        return Operation.DESCRIBE.isIn(operations) ? operations : 0;
    }
}
