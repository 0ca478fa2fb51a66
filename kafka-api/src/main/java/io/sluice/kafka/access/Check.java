/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.READ;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.kafka.api.TopicIds;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * The questions that a guard asks about one request. An empty result means that the client has the right. Denials go to the audit log.
 *
 * @param api the name of the API
 */
record Check(Access access, String api, short version, MetadataImage image) {
    Optional<Denial> on(Operation operation, Resource resource) {
        return access.check(api, operation, resource)
                ? Optional.empty()
                : Optional.of(Denial.of(operation, resource.type()));
    }

    Optional<Denial> cluster(Operation operation) {
        return on(operation, Resource.CLUSTER);
    }

    Optional<Denial> group(Operation operation, String id) {
        Resource group = Resource.group(id);
        return access.isUndecided(operation, group) ? Optional.of(Denial.UNDECIDED) : on(operation, group);
    }

    Optional<Denial> transaction(Operation operation, String id) {
        return on(operation, Resource.transactionalId(id));
    }

    Optional<Denial> topic(Operation operation, String name) {
        return on(operation, Resource.topic(name));
    }

    /** An unknown id is answered here. The handler could find it in newer metadata, and would then serve it unchecked. */
    Optional<Denial> topic(Operation operation, Uuid id) {
        return topicName(id).map(name -> topic(operation, name)).orElse(Optional.of(Denial.UNKNOWN_TOPIC_ID));
    }

    /** The first denial among the topics. */
    Optional<Denial> topics(Operation operation, Stream<String> names) {
        return names.flatMap(name -> topic(operation, name).stream()).findFirst();
    }

    /** For a heartbeat. The topics are null if the subscription has not changed. */
    Optional<Denial> membership(String group, List<String> topics) {
        return group(READ, group)
                .or(() -> topics(DESCRIBE, Stream.ofNullable(topics).flatMap(List::stream)));
    }

    Optional<String> topicName(Uuid id) {
        return image.topic(TopicIds.of(id)).map(TopicInfo::name);
    }

    /** For a right that replaces another. Its absence is not a denial. */
    boolean hasOnCluster(Operation operation) {
        return access.allows(operation, Resource.CLUSTER) && cluster(operation).isEmpty();
    }

    /** Whether a topic belongs to a SQL query, so that no right on the cluster covers it. */
    boolean isOfQuery(String topic) {
        return access.isOfQuery(Resource.topic(topic));
    }

    /** Whether lists must omit the resource. */
    boolean hides(Resource resource) {
        return !access.allows(DESCRIBE, resource);
    }

    /** Narrows the authorized operations in a handler's response, unless it has left them out. */
    int groupOperations(String id, int reported) {
        return reported == Integer.MIN_VALUE ? reported : access.operations(Resource.group(id));
    }
}
