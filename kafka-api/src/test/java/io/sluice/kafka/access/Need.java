/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import io.sluice.security.acl.Operation;
import io.sluice.security.acl.PatternType;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.ResourceType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;

/** A right that a test grants or withholds. It covers the names that start with {@link Scene#OWN}. */
record Need(Operation operation, ResourceType type) {
    static Need onCluster(Operation operation) {
        return new Need(operation, ResourceType.CLUSTER);
    }

    /** The error of a refusal. These are the protocol's numbers, independent of the code under test. */
    static int error(ResourceType type) {
        return switch (type) {
            case TOPIC -> 29;
            case GROUP -> 30;
            case TRANSACTIONAL_ID -> 53;
            default -> 31;
        };
    }

    /** A DENY has a shorter prefix than the ALLOW that it must override. */
    AclCreation acl(String user, Permission permission) {
        boolean cluster = type == ResourceType.CLUSTER;
        String prefix = permission == Permission.ALLOW ? Scene.OWN : Scene.OWN.substring(0, 2);
        return new CreateAclsRequestData.AclCreation()
                .setResourceType(type.code())
                .setResourceName(cluster ? "kafka-cluster" : prefix)
                .setResourcePatternType((cluster ? PatternType.LITERAL : PatternType.PREFIXED).code())
                .setPrincipal("User:" + user)
                .setHost("*")
                .setOperation(operation.code())
                .setPermissionType(permission.code());
    }

    @Override
    public String toString() {
        return operation + "_" + type;
    }
}
