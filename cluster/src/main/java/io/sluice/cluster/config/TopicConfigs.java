/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.TierImage;
import io.sluice.log.LogConfig;
import io.sluice.log.TierConfig;
import io.sluice.log.batch.Compression;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.ConfigLayer;
import io.sluice.settings.ConfigSource;
import io.sluice.settings.ResolvedConfig;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Turns a topic's configuration, with what the broker's gives where the topic says nothing, into what its logs act on. */
public final class TopicConfigs {
    /** A write is forced as soon as it has so many records. */
    private static final long EVERY_WRITE = 1;

    /** A segment is uploaded with one request. */
    private static final int TIERED_SEGMENT_BYTES_MAX = 128 << 20;

    private final ConfigResolver resolver;
    private final long uploadMs;

    public TopicConfigs(BrokerSettings settings) {
        this.resolver = new ConfigResolver(settings);
        this.uploadMs = settings.longValue("sluice.tier.upload.ms");
    }

    public LogConfig effective(MetadataImage image, MetadataImage.TopicInfo topic) {
        Lookup lookup = new Lookup(resolver.brokerLayers(image), topic.configs());
        int generation = image.tier().generation(topic.id());
        // Offsets, schemas and the state of queries give the records of other topics their meaning.
        LogConfig config = lookup.logConfig(topic.internal() || InternalTopics.isShownAsInternal(topic.name()));
        return generation == 0 ? config : config.withTier(lookup.tier(generation));
    }

    /**
     * The same without the {@link TierConfig}, which needs the topic's id.
     *
     * @param configs what is set for the topic itself
     */
    public LogConfig effective(MetadataImage image, Map<String, String> configs) {
        return new Lookup(resolver.brokerLayers(image), configs).logConfig(false);
    }

    /** The value that is set, or {@link LogConfig#MIN_INSYNC_UNSET}. It is much cheaper than {@link #effective}. */
    public int minInsyncReplicas(MetadataImage image, Map<String, String> configs) {
        return new Lookup(resolver.brokerLayers(image), configs).minInsyncReplicas();
    }

    private final class Lookup {
        private final List<ConfigLayer> broker;
        private final Map<String, String> configs;

        Lookup(List<ConfigLayer> broker, Map<String, String> configs) {
            this.broker = broker;
            this.configs = configs;
        }

        LogConfig logConfig(boolean internal) {
            List<String> policies = ConfigKey.elements(key("cleanup.policy").value());
            Compression compression = compression(key("compression.type").value());
            // A later change of the broker's cleanup.policy must not compact a tiered topic.
            boolean tiered = TierImage.isEnabled(configs);
            return new LogConfig(
                    tiered ? Math.min(segmentBytes(), TIERED_SEGMENT_BYTES_MAX) : segmentBytes(),
                    key("segment.ms").longValue(),
                    key("index.interval.bytes").intValue(),
                    retentionMs(),
                    key("retention.bytes").longValue(),
                    key("max.message.bytes").intValue(),
                    key("max.decompressed.message.bytes").intValue(),
                    policies.contains("compact") && !tiered,
                    policies.contains("delete"),
                    compression,
                    level(compression),
                    key("message.timestamp.type").value().equals("LogAppendTime"),
                    key("message.timestamp.before.max.ms").longValue(),
                    key("message.timestamp.after.max.ms").longValue(),
                    key("delete.retention.ms").longValue(),
                    key("min.compaction.lag.ms").longValue(),
                    key("max.compaction.lag.ms").longValue(),
                    key("min.cleanable.dirty.ratio").doubleValue(),
                    internal || key("log.flush").value().equals("always")
                            ? EVERY_WRITE
                            : key("flush.messages").longValue(),
                    key("flush.ms").longValue(),
                    minInsyncReplicas(),
                    TierConfig.NEVER);
        }

        private long retentionMs() {
            ResolvedConfig config = key("retention.ms");
            return config.source() == ConfigSource.DEFAULT
                    ? LogConfig.RETENTION_UNSET
                    : Math.max(-1, config.longValue());
        }

        int minInsyncReplicas() {
            ResolvedConfig config = key("min.insync.replicas");
            return config.source() == ConfigSource.DEFAULT ? LogConfig.MIN_INSYNC_UNSET : config.intValue();
        }

        TierConfig tier(int generation) {
            return new TierConfig(
                    generation,
                    TierImage.isEnabled(configs),
                    key("remote.log.copy.disable").booleanValue(),
                    local("local.retention.ms", "retention.ms"),
                    local("local.retention.bytes", "retention.bytes"),
                    uploadMs);
        }

        private long local(String localKey, String totalKey) {
            long local = key(localKey).longValue();
            return local == TopicTierChecks.AS_TOTAL
                    ? Math.max(-1, key(totalKey).longValue())
                    : local;
        }

        private int segmentBytes() {
            String internal = configs.get("internal.segment.bytes");
            return internal != null
                    ? Integer.parseInt(internal.trim())
                    : key("segment.bytes").intValue();
        }

        private int level(Compression compression) {
            if (compression == Compression.GZIP || compression == Compression.LZ4 || compression == Compression.ZSTD) {
                ResolvedConfig level = key("compression." + compression.name().toLowerCase(Locale.ROOT) + ".level");
                boolean codecsDefault = level.value().equals(level.key().defaultValue());
                return codecsDefault ? Integer.MIN_VALUE : level.intValue();
            }
            return Integer.MIN_VALUE;
        }

        private ResolvedConfig key(String name) {
            return resolver.topicKey(name, broker, configs);
        }
    }

    private static Compression compression(String type) {
        return switch (type) {
            case "producer" -> null;
            case "uncompressed" -> Compression.NONE;
            default -> Compression.valueOf(type.toUpperCase(Locale.ROOT));
        };
    }
}
