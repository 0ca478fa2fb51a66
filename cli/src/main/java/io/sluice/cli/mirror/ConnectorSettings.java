/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import io.sluice.cli.connection.CommandFailure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Turns a {@link Mirror} into the settings of MirrorMaker's connectors, and back. */
final class ConnectorSettings {
    static final String MIRROR = "sluice.mirror";

    /** Without this setting, a copy has the default retention if its source has. */
    static final String SETTINGS_FILTER = "config.property.filter.class";

    private static final String SOURCE = "source.cluster.";
    private static final String CONNECTORS = "org.apache.kafka.connect.mirror.";
    private static final String PLUG_INS = "io.sluice.connect.worker.mirror.";
    private static final String BYTES = "org.apache.kafka.connect.converters.ByteArrayConverter";

    /** The producer's default buffer, so that topics with larger records can be added later. */
    private static final long RECORD_BYTES_MIN = 32L << 20;

    /** The default of socket.request.max.bytes. A topic may allow 2 GB, which a worker's heap does not. */
    private static final long RECORD_BYTES_MAX = 100L << 20;

    /** The commands rely on these. */
    private static final Pattern RESERVED = Pattern.compile(
            "name|connector\\.class|sluice\\.mirror.*|source\\.cluster\\..*"
                    + "|(topics|groups)(\\.exclude)?|replication\\.policy\\..*|.*\\.filter\\.class|offset-syncs\\.topic\\.location");

    private final Mirror mirror;
    private final Map<String, String> login;
    private final Map<String, String> overrides;

    /** @param login the client settings for the source */
    ConnectorSettings(Mirror mirror, Map<String, String> login, Map<String, String> overrides) {
        this.mirror = mirror;
        this.login = login;
        this.overrides = overrides;
    }

    static void checkOverrides(Set<String> keys) {
        keys.stream().filter(RESERVED.asMatchPredicate()).findFirst().ifPresent(key -> {
            throw CommandFailure.usage(key + ": the mirror sets this itself; see sluice mirror create --help");
        });
    }

    static Mirror mirror(Map<String, String> settings) {
        return new Mirror(
                settings.get(MIRROR),
                Mirror.Kind.of(settings.get(MIRROR + ".kind")),
                settings.get(SOURCE + "bootstrap.servers"),
                settings.get(MIRROR + ".source.id"),
                Selection.parse(settings.get("topics")),
                Selection.parse(settings.get("groups")),
                Boolean.parseBoolean(settings.get(MIRROR + ".acls")),
                settings.get(SOURCE + "security.protocol"));
    }

    /**
     * Of the connector that copies the records.
     *
     * @param replicas of topics that appear later; -1 is the broker's default
     */
    Map<String, String> ofRecords(int tasks, int replicas, long largestRecord) {
        Map<String, String> settings = shared("MirrorSourceConnector");
        settings.put("tasks.max", Integer.toString(tasks));
        settings.put("exactly.once.support", "required");
        settings.put("source.consumer.isolation.level", "read_committed");
        settings.put("source.consumer.allow.auto.create.topics", "false");
        // Each poll is a transaction.
        settings.put("source.consumer.max.poll.records", "10000");
        settings.put("source.consumer.fetch.max.bytes", Integer.toString(16 << 20));
        String bytes = Long.toString(Math.min(RECORD_BYTES_MAX, Math.max(RECORD_BYTES_MIN, largestRecord + 1024)));
        settings.put("producer.override.max.request.size", bytes);
        settings.put("producer.override.buffer.memory", bytes);
        settings.put("replication.factor", Integer.toString(replicas));
        settings.put("offset-syncs.topic.replication.factor", Integer.toString(replicas));
        settings.put("refresh.topics.interval.seconds", "30");
        settings.put("heartbeats.replication.enabled", "false");
        settings.put("sync.topic.acls.enabled", "false");
        // It would replace the source's defaults with ours.
        settings.put("sync.topic.configs.enabled", Boolean.toString(mirror.kind() != Mirror.Kind.MIGRATE));
        settings.put("sync.topic.configs.interval.seconds", "30");
        settings.put("config.properties.exclude", TopicSettings.HIDDEN_FROM_CONNECTOR);
        settings.put(SETTINGS_FILTER, PLUG_INS + "SourceRetention");
        if (mirror.kind() == Mirror.Kind.PREFIX) {
            settings.put("topic.filter.class", PLUG_INS + "OriginalTopics");
        }
        settings.putAll(overrides);
        return settings;
    }

    /** Of the connector that copies the offsets of groups. */
    Map<String, String> ofOffsets() {
        Map<String, String> settings = shared("MirrorCheckpointConnector");
        settings.put("groups.exclude", Mirror.IGNORED_GROUPS.setting());
        settings.put("refresh.groups.interval.seconds", "30");
        // The task cannot stop between two checkpoints, and Connect waits only five seconds for it.
        settings.put("emit.checkpoints.interval.seconds", "2");
        settings.put("sync.group.offsets.enabled", "true");
        settings.put("sync.group.offsets.interval.seconds", "10");
        settings.put("checkpoints.topic.replication.factor", "-1");
        settings.putAll(overrides);
        return settings;
    }

    private Map<String, String> shared(String connector) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("connector.class", CONNECTORS + connector);
        settings.put(MIRROR, mirror.name());
        settings.put(MIRROR + ".kind", mirror.kind().word());
        settings.put(MIRROR + ".source.id", mirror.sourceId());
        settings.put(MIRROR + ".acls", Boolean.toString(mirror.copiesAcls()));
        login.forEach((key, value) -> settings.put(SOURCE + key, value));
        settings.put(SOURCE + "bootstrap.servers", mirror.from());
        settings.put(SOURCE + "security.protocol", mirror.protocol());
        settings.put(SOURCE + "alias", mirror.name());
        // MirrorMaker leaves out the topics that begin with this alias, and none can.
        settings.put("target.cluster.alias", "@sluice");
        settings.put("topics", mirror.topics().setting());
        settings.put("topics.exclude", "__.*");
        settings.put("groups", mirror.groups().setting());
        settings.put("offset-syncs.topic.location", "target");
        for (String part : List.of("key", "value", "header")) {
            settings.put(part + ".converter", BYTES);
        }
        if (mirror.kind() != Mirror.Kind.PREFIX) {
            settings.put("replication.policy.class", PLUG_INS + "UnchangedNames");
        }
        return settings;
    }
}
