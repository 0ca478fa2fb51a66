/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.ALTER;
import static io.sluice.security.acl.Operation.ALTER_CONFIGS;
import static io.sluice.security.acl.Operation.CREATE;
import static io.sluice.security.acl.Operation.DELETE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.DESCRIBE_CONFIGS;
import static io.sluice.security.acl.Operation.READ;
import static io.sluice.security.acl.Operation.WRITE;

import io.sluice.security.acl.Operation;
import io.sluice.security.acl.ResourceType;

/** An operation on a type of resource, as an API needs it. */
enum Right {
    READ_TOPIC(READ, ResourceType.TOPIC),
    WRITE_TOPIC(WRITE, ResourceType.TOPIC),
    CREATE_TOPIC(CREATE, ResourceType.TOPIC),
    DELETE_TOPIC(DELETE, ResourceType.TOPIC),
    ALTER_TOPIC(ALTER, ResourceType.TOPIC),
    DESCRIBE_TOPIC(DESCRIBE, ResourceType.TOPIC),
    DESCRIBE_TOPIC_CONFIGS(DESCRIBE_CONFIGS, ResourceType.TOPIC),
    ALTER_TOPIC_CONFIGS(ALTER_CONFIGS, ResourceType.TOPIC),
    READ_GROUP(READ, ResourceType.GROUP),
    DELETE_GROUP(DELETE, ResourceType.GROUP),
    DESCRIBE_GROUP(DESCRIBE, ResourceType.GROUP),
    WRITE_TRANSACTION(WRITE, ResourceType.TRANSACTIONAL_ID),
    DESCRIBE_TRANSACTION(DESCRIBE, ResourceType.TRANSACTIONAL_ID),
    ALTER_CLUSTER(ALTER, ResourceType.CLUSTER),
    DESCRIBE_CLUSTER(DESCRIBE, ResourceType.CLUSTER),
    DESCRIBE_CLUSTER_CONFIGS(DESCRIBE_CONFIGS, ResourceType.CLUSTER),
    ALTER_CLUSTER_CONFIGS(ALTER_CONFIGS, ResourceType.CLUSTER);

    final Operation operation;
    final ResourceType type;

    Right(Operation operation, ResourceType type) {
        this.operation = operation;
        this.type = type;
    }
}
