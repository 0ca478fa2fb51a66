/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import io.sluice.schemas.lookup.WireFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;

/** Marks each copy with the registry that gave its schema ids, before the first record with such an id arrives. */
final class SchemaOrigins {
    static final String SCHEMAS_TOPIC = "_schemas";

    private static final String KEY = "sluice.schemas.origin";
    private static final int ID_BYTES = 5;

    private final Admin source;
    private final Admin target;
    private final Set<String> marked = new HashSet<>();

    SchemaOrigins(Admin source, Admin target) {
        this.source = source;
        this.target = target;
    }

    void markFor(List<SourceRecord> records) throws InterruptedException {
        for (SourceRecord record : records) {
            if (mayHaveId(record) && !marked.contains(record.topic())) {
                mark((String) record.sourcePartition().get("topic"), record.topic());
            }
        }
    }

    /** A copy that has an origin keeps it, because a user may have set it. */
    void mark(String original, String copy) throws InterruptedException {
        try {
            if (origin(target, copy).isEmpty()) {
                var set = new AlterConfigOp(new ConfigEntry(KEY, originOf(original)), AlterConfigOp.OpType.SET);
                target.incrementalAlterConfigs(Map.of(resource(copy), List.of(set)))
                        .all()
                        .get();
            }
            marked.add(copy);
        } catch (ExecutionException e) {
            throw new ConnectException("The mirror cannot set " + KEY + " on " + copy + ", whose records would be"
                    + " decoded with the wrong schemas: " + e.getCause().getMessage());
        }
    }

    private static boolean mayHaveId(SourceRecord record) {
        return beginsWithId(record.key())
                || beginsWithId(record.value())
                || record.headers().lastWithName(WireFormat.KEY_HEADER) != null
                || record.headers().lastWithName(WireFormat.VALUE_HEADER) != null;
    }

    private static boolean beginsWithId(Object data) {
        return data instanceof byte[] bytes && bytes.length >= ID_BYTES && bytes[0] == 0;
    }

    /** The source's topic, or its whole registry, may itself be a copy. */
    private String originOf(String original) throws ExecutionException, InterruptedException {
        for (String topic : List.of(original, SCHEMAS_TOPIC)) {
            Optional<String> origin = origin(source, topic).filter(value -> !value.equals("local"));
            if (origin.isPresent()) {
                return origin.get();
            }
        }
        return source.describeCluster().clusterId().get();
    }

    private static Optional<String> origin(Admin cluster, String topic)
            throws ExecutionException, InterruptedException {
        try {
            var config = cluster.describeConfigs(List.of(resource(topic)))
                    .all()
                    .get()
                    .get(resource(topic));
            return Optional.ofNullable(config.get(KEY)).map(ConfigEntry::value).filter(value -> !value.isEmpty());
        } catch (ExecutionException e) {
            // The source may have no registry, or hide it. The origin of a mirrored topic must not be guessed.
            if (topic.equals(SCHEMAS_TOPIC)
                    && (e.getCause() instanceof UnknownTopicOrPartitionException
                            || e.getCause() instanceof AuthorizationException)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }
}
