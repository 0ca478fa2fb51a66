/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import io.sluice.actors.group.EpochSettings;
import io.sluice.actors.group.EpochSettings.MigrationPolicy;
import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupEnvironment;
import io.sluice.actors.group.GroupPlacement;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.coordinator.GroupCoordinatorService;
import io.sluice.actors.partition.Enroller;
import io.sluice.actors.share.ShareStates;
import io.sluice.cluster.config.GroupConfigs;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.relay.CoordinatorLocator;
import io.sluice.cluster.relay.RelayLimits;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.node.ServiceContext;
import io.sluice.node.lag.Backlogs;
import io.sluice.settings.BrokerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** The parts of a node that serve consumer groups. */
public final class NodeGroups {
    private static final int WORKER_IDLE_SECONDS = 10;

    public final RelayMeters relayMeters = new RelayMeters();
    public final GroupCoordinatorService coordinators;
    public final GroupAccess access;

    public NodeGroups(ServiceContext node, Enroller enroller, ShareStates shareStates, Supplier<Backlogs> backlogs) {
        BrokerSettings settings = node.options().settings();
        CoordinatorLocator locator = node.locator(InternalTopic.CONSUMER_OFFSETS);
        GroupConfigs configs = new GroupConfigs(settings);
        Optional<LogStarts> starts =
                settings.hasChosenOffsetsRetention() ? Optional.empty() : Optional.of(new LogStarts(backlogs));
        GroupEnvironment environment = new GroupEnvironment(
                epochSettings(settings),
                () -> new ImageView(node.images().image(), configs, starts),
                shareStates,
                worker("sluice-group-assignor"),
                worker("sluice-group-regex"));
        this.coordinators = new GroupCoordinatorService(
                groupSettings(settings),
                environment,
                locator::partitions,
                () -> GroupPlacement.of(node.images().image().placesGroupsLikeKafka()),
                enroller,
                node.steadyClock());
        node.images().onChange((before, after) -> {
            if (ImageView.topicsDiffer(before, after)) {
                coordinators.topicsChanged();
                starts.ifPresent(LogStarts::forget);
            }
        });
        this.access = new GroupRelay(
                coordinators,
                node.images()::image,
                locator,
                new RelayLink(
                        node.tree().services(),
                        "group",
                        node.peers(),
                        RelayLimits.ofGroups(settings),
                        relayMeters,
                        Optional.empty()));
        GroupMeters.register(coordinators.metrics(), node.options().metrics());
    }

    private static GroupSettings groupSettings(BrokerSettings settings) {
        return new GroupSettings(
                settings.groupMinSessionTimeoutMs(),
                settings.groupMaxSessionTimeoutMs(),
                settings.groupMaxSize(),
                settings.groupInitialRebalanceDelayMs(),
                GroupSettings.DEFAULTS.newMemberJoinTimeoutMs(),
                settings.offsetsRetentionMs(),
                settings.offsetsRetentionCheckIntervalMs(),
                settings.offsetMetadataMaxBytes(),
                settings.offsetsCommitTimeoutMs(),
                GroupSettings.DEFAULTS.loadBufferBytes(),
                GroupSettings.DEFAULTS.maxBatchBytes(),
                settings.intValue("sluice.group.pending.requests.max"),
                settings.longValue("sluice.group.memory.max.bytes"));
    }

    private static EpochSettings epochSettings(BrokerSettings settings) {
        return new EpochSettings(
                settings.intValue("group.consumer.max.size"),
                settings.intValue("group.share.max.size"),
                assignors(settings.string("group.consumer.assignors")),
                MigrationPolicy.valueOf(
                        settings.string("group.consumer.migration.policy").toUpperCase(Locale.ROOT)),
                settings.intValue("sluice.group.regex.max"),
                settings.intValue("sluice.group.unit.max.bytes"),
                settings.intValue("group.streams.max.size"),
                settings.intValue("sluice.group.streams.tasks.max"));
    }

    /** A configuration that was written for Kafka may name classes, including custom ones. It must not keep the node from starting. */
    private static List<String> assignors(String configured) {
        List<String> known = EpochSettings.DEFAULTS.assignors();
        List<String> chosen = new ArrayList<>();
        for (String entry : configured.split(",", -1)) {
            String name = entry.strip()
                    .replace("org.apache.kafka.coordinator.group.assignor.", "")
                    .replace("Assignor", "")
                    .toLowerCase(Locale.ROOT);
            if (known.contains(name)) {
                chosen.add(name);
            } else {
                LoggerFactory.getLogger(NodeGroups.class)
                        .warn("Ignoring '{}' in group.consumer.assignors: the assignors are {}", entry, known);
            }
        }
        return chosen.isEmpty() ? known : chosen;
    }

    /** One thread that exists only while it is needed. Its queue holds at most one task for each group. */
    private static Executor worker(String name) {
        return new ThreadPoolExecutor(
                0, 1, WORKER_IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                });
    }
}
