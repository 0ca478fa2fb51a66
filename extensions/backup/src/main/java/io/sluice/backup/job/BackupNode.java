/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import io.sluice.backup.cut.Cuts;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.relay.RelayLimits;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.backup.BackupKey;
import io.sluice.log.backup.RetryingStore;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.Tier;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.settings.TierLocation;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/**
 * What the jobs use on their node.
 *
 * @param knownKey is set on first use, because the key depends on the cluster's id
 * @param transfers has threads of its own, so that the uploads of tiered topics never wait for a backup
 */
record BackupNode(
        Node node,
        ServiceContext context,
        AtomicReference<BackupKey> knownKey,
        Cuts cuts,
        Executor transfers,
        LongAdder retries) {
    static final int TRANSFER_THREADS = 3;

    /** Rounded down from a frame of Akka remoting. */
    private static final int MESSAGE_BYTES_MAX = 192 << 10;

    private static final int REQUESTS_MAX = 1_000;

    Tier tier() {
        if (!node.settings().hasTierStore()) {
            throw new BackupException(
                    BackupException.Reason.CONFLICT,
                    "backups need a store outside the data folder. Set " + TierLocation.KEY
                            + " on every node to s3://bucket/prefix, or to a folder that all nodes share");
        }
        return node.tier().orElseThrow();
    }

    ObjectStore store() {
        return tier().store();
    }

    /** For the requests of a backup that has begun, which a failure would discard. */
    ObjectStore retryingStore(RetryingStore.Check mayRun) {
        return new RetryingStore(store(), node.settings().longValue(RetryingStore.SETTING), mayRun, retries);
    }

    /** The first request binds the cluster to its store, which a mere look must not do. */
    boolean usesStore() {
        return node.settings().hasTierStore() && node.metadata().tier().storeId() != null;
    }

    boolean isController() {
        return node.controllerId() == node.id();
    }

    long nowMs() {
        return context.options().clock().millis();
    }

    /** Null without {@code sluice.backup.key}. */
    BackupKey key() {
        String secret = node.settings().backupKey().orElse(null);
        return secret == null
                ? null
                : knownKey.updateAndGet(known ->
                        known == null ? BackupKey.of(secret, node.metadata().clusterId()) : known);
    }

    /** Tells keys apart without revealing them. The first call is slow. */
    String keyCheck() {
        return key() == null ? "" : HexFormat.of().formatHex(key().mac(ByteBuffer.allocate(0), "key check"));
    }

    boolean hasStoreInDataFolder() {
        return node.settings().tierLocation() instanceof TierLocation.Folder folder
                && folder.path()
                        .toAbsolutePath()
                        .normalize()
                        .startsWith(context.options()
                                .dataDirectory()
                                .toAbsolutePath()
                                .normalize());
    }

    <Q, R> RequestRelay<Q, R> relay(String name, RelayedService<Q, R> service) {
        RelayLimits limits = new RelayLimits(REQUESTS_MAX, MESSAGE_BYTES_MAX, "limit");
        return new RequestRelay<>(
                service,
                new RelayLink(
                        context.tree().services(), name, context.peers(), limits, new RelayMeters(), Optional.empty()));
    }
}
