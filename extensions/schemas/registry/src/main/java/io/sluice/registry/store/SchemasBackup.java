/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.Tier;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps {@link SavedSchemas} up to date, while this node leads {@code _schemas} and the cluster uses a store. Thread-safe. */
public final class SchemasBackup {
    public static final Duration TICK_INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(SchemasBackup.class);

    private record Saved(RegistryImage image, boolean isForeign) {}

    private final Node node;
    private final ImageFollower follower;
    private final InstantSource clock;
    private final long intervalMs;

    /** Whoever sets it owns the fields below. */
    private final AtomicBoolean saving = new AtomicBoolean();

    private Saved saved;
    private long savedMs;

    public SchemasBackup(Node node, ServiceContext context, ImageFollower follower) {
        this.node = node;
        this.follower = follower;
        this.clock = context.steadyClock();
        this.intervalMs = node.settings().longValue("sluice.tier.backup.interval.ms");
    }

    /** Never blocks. */
    public void tick() {
        Tier tier = usesStore() ? node.tier().orElse(null) : null;
        PartitionHandle leader = node.metadata()
                .topic(SchemasTopic.NAME)
                .map(topic -> node.leader(topic.id(), 0))
                .orElse(null);
        if (tier == null || leader == null || !saving.compareAndSet(false, true)) {
            return;
        }
        // It is also due without a change, because a deposed leader may have written an older one meanwhile.
        if (current().equals(saved) && clock.millis() - savedMs < intervalMs) {
            saving.set(false);
            return;
        }
        // An image that is still being replayed must not replace a complete backup.
        var unused = follower.reach(leader.view().logEndOffset())
                .thenAcceptAsync(
                        reached -> {
                            if (reached && !leader.isClosed()) {
                                save(tier.store());
                            }
                        },
                        tier.threads().uploads())
                .whenComplete((nothing, failure) -> saving.set(false));
    }

    /** The first schema binds the cluster to a configured store, as the first tiered topic does. */
    private boolean usesStore() {
        return node.metadata().tier().storeId() != null
                || (node.settings().hasTierStore() && follower.versionCount() > 0);
    }

    private Saved current() {
        return new Saved(follower.image(), SchemasTopic.isForeign(node.metadata()));
    }

    private void save(ObjectStore store) {
        Saved next = current();
        try {
            ByteBuffer content = SavedSchemas.of(next.image(), next.isForeign()).encode();
            if (!next.equals(saved) || !has(store, content)) {
                store.put(SavedSchemas.KEY, ObjectStore.Content.of(content));
            }
        } catch (IOException outage) {
            // The store logs its outages, and the next tick tries again.
            LOG.debug("Could not save the schemas: {}", outage.toString());
            return;
        } catch (RuntimeException | OutOfMemoryError failure) {
            LOG.error("Could not save the schemas, so a restore would lack the newest ones: {}", failure.toString());
        }
        saved = next;
        savedMs = clock.millis();
    }

    private static boolean has(ObjectStore store, ByteBuffer content) throws IOException {
        try {
            return store.get(SavedSchemas.KEY, 0).bytes().equals(content);
        } catch (ObjectStore.NoSuchObjectException none) {
            return false;
        }
    }
}
