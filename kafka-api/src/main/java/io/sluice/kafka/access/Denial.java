/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import io.sluice.log.ErrorCode;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.ResourceType;

/** The error with which a guard answers a request or one of its items. */
record Denial(short code, String message) {
    static final Denial UNKNOWN_TOPIC = new Denial(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic does not exist");
    static final Denial UNKNOWN_TOPIC_ID = new Denial(ErrorCode.UNKNOWN_TOPIC_ID, "No topic has this id");
    static final Denial UNDECIDED = new Denial(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, Access.UNDECIDED);

    private Denial(ErrorCode error, String message) {
        this(error.code(), message);
    }

    /** The message omits the name of the resource, which the client may not know. */
    static Denial of(Operation operation, ResourceType type) {
        ErrorCode error = switch (type) {
            case TOPIC -> ErrorCode.TOPIC_AUTHORIZATION_FAILED;
            case GROUP -> ErrorCode.GROUP_AUTHORIZATION_FAILED;
            case TRANSACTIONAL_ID -> ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            case CLUSTER, DELEGATION_TOKEN, USER -> ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
        };
        return new Denial(
                error, "Authorization failed: the request needs " + operation + " on the " + type.label() + ".");
    }
}
