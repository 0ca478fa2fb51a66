/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.share.Backoff;
import io.sluice.actors.share.ShareConfig;
import io.sluice.cluster.config.GroupConfig;
import io.sluice.cluster.config.GroupConfigs;
import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.settings.BrokerSettings;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The current settings of share groups. They are needed for every fetch, so they are parsed only when the metadata has changed. Thread-safe. */
public final class ShareConfigs {
    private static final int DEAD_LETTERS_VERSION = 2;

    /** Keyed by a group's own settings, so that it can't grow beyond the metadata. */
    private record Parsed(long metadataOffset, Map<Map<String, String>, ShareConfig> configs) {}

    private final BrokerSettings settings;
    private final Supplier<? extends MetadataImage> images;
    private volatile Parsed parsed;

    public ShareConfigs(BrokerSettings settings, Supplier<? extends MetadataImage> images) {
        this.settings = settings;
        this.images = images;
    }

    /** The message for clients if the cluster does not serve share groups. */
    public static Optional<String> whyDisabled(MetadataImage image) {
        if (ClusterFeature.SHARE.of(image) > 0) {
            return Optional.empty();
        }
        return Optional.of("Share groups are disabled, because the feature share.version is 0.");
    }

    public ShareConfig of(String group) {
        MetadataImage image = images.get();
        Parsed known = parsed;
        if (known == null || known.metadataOffset() != image.offset()) {
            known = new Parsed(image.offset(), new ConcurrentHashMap<>());
            parsed = known;
        }
        return known.configs().computeIfAbsent(image.groupConfig(group), own -> parse(own, image));
    }

    private ShareConfig parse(Map<String, String> own, MetadataImage image) {
        GroupConfig config = new GroupConfigs(settings).of(own);
        return new ShareConfig(
                config.intValue("share.record.lock.duration.ms"),
                config.intValue("share.delivery.count.limit"),
                config.intValue("share.partition.max.record.locks"),
                config.booleanValue("share.renew.acknowledge.enable"),
                config.string("share.isolation.level").equals("read_committed"),
                config.string("share.auto.offset.reset"),
                ClusterFeature.SHARE.of(image) >= DEAD_LETTERS_VERSION,
                config.booleanValue("errors.deadletterqueue.copy.record.enable"),
                new Backoff(
                        config.intValue(GroupConfigs.BACKOFF),
                        Math.min(
                                config.intValue(GroupConfigs.MAX_BACKOFF), settings.intValue(GroupConfigs.MAX_DELAY))));
    }
}
