/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.directory;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.cluster.sharding.PartitionFolders;
import io.sluice.cluster.voters.KnownVoters;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides from the data folder and the settings which voters a node starts with. The setting only founds a cluster. */
public final class StartingVoters {
    private static final Logger LOG = LoggerFactory.getLogger(StartingVoters.class);

    private final BrokerSettings settings;
    private final KnownVoters known;
    private final boolean hasMetadata;
    private boolean needsWitness;
    private volatile boolean warned;

    private StartingVoters(BrokerSettings settings, KnownVoters known, boolean hasMetadata) {
        this.settings = settings;
        this.known = known;
        this.hasMetadata = hasMetadata;
    }

    /** @throws StartupException if the node would run alone with the data of a larger cluster */
    public static StartingVoters open(BrokerSettings settings, DataDirectory directory) throws IOException {
        Path path = directory.path();
        Path metadata = new PartitionFolders(path).folder(TopicNames.METADATA, EntityIds.METADATA_TOPIC_ID, 0);
        boolean hasJoined = directory.clusterId() != null;
        if (!hasJoined) {
            // Nothing says which cluster these voters belong to, and the seeds may have been corrected since.
            directory.voters().forget();
        }
        StartingVoters voters =
                new StartingVoters(settings, directory.voters(), hasJoined || MetadataTraces.exist(metadata));
        if (!settings.cluster().voters().isEmpty()) {
            voters.known.assume(settings.cluster().voters());
        }
        if (hasJoined && !voters.known.isStored()) {
            voters.infer(MetadataTraces.read(metadata), path);
        }
        if (lacksSeeds(settings, voters.known.ids())) {
            throw new StartupException(notAlone(path, voters.known.ids(), "--seeds"));
        }
        voters.warnIfIgnored();
        return voters;
    }

    /** Compares the settings with the stored voters, and returns those that count. It writes nothing. */
    public static List<Integer> check(BrokerSettings settings, Findings findings) {
        try {
            Path path = settings.dataDirectory();
            Optional<ReplicaSet> set = Files.isDirectory(path) && Files.isReadable(path)
                    ? KnownVoters.open(path).current()
                    : Optional.empty();
            List<Integer> stored =
                    set.map(ReplicaSet::voters).orElse(settings.cluster().voters());
            if (lacksSeeds(settings, stored)) {
                findings.refuse(notAlone(path, stored, "--seeds"));
            } else {
                ignored(settings, stored).ifPresent(findings::warn);
            }
            return stored;
        } catch (StartupException unreadable) {
            findings.refuse(unreadable.getMessage());
            return List.of();
        }
    }

    public KnownVoters known() {
        return known;
    }

    /** Whether the data folder has been in a cluster before, or has a copy of a metadata log. */
    public boolean hasMetadata() {
        return hasMetadata;
    }

    /** The cluster has elected a controller with these voters, so they are no typo. Blocks. */
    public void confirm() {
        if (!needsWitness) {
            known.current().ifPresent(known::learn);
        }
        warnIfIgnored();
    }

    private void infer(MetadataTraces traces, Path path) {
        List<Integer> alone = List.of(settings.nodeId());
        if (traces.showOnly(settings.nodeId())) {
            // On a full disk the write fails, and the node must start all the same.
            known.assume(alone);
            known.learn(ReplicaSet.first(alone));
        } else if (known.ids().equals(alone)) {
            if (!traces.founders().isEmpty() && !traces.founders().equals(alone)) {
                throw new StartupException(notAlone(path, traces.founders(), "--seeds and these --voters"));
            }
            // An only voter elects itself, which proves nothing. It stores the set when another node has.
            needsWitness = true;
        }
    }

    private void warnIfIgnored() {
        if (!warned) {
            ignored(settings, known.ids()).ifPresent(line -> {
                warned = true;
                LOG.warn("{}", line);
            });
        }
    }

    private static boolean lacksSeeds(BrokerSettings settings, List<Integer> voters) {
        return !settings.cluster().hasSeeds() && !voters.equals(List.of(settings.nodeId()));
    }

    private static String notAlone(Path path, List<Integer> voters, String options) {
        return "data directory " + path + " belongs to a cluster with the voters " + text(voters)
                + ", so this node can't run alone: start it with " + options;
    }

    private static Optional<String> ignored(BrokerSettings settings, List<Integer> voters) {
        List<Integer> flag = settings.cluster().voters();
        if (flag.isEmpty() || Set.copyOf(flag).equals(Set.copyOf(voters))) {
            return Optional.empty();
        }
        return Optional.of((settings.followsKafkaQuorum() ? "controller.quorum.voters " : "--voters ") + text(flag)
                + " is ignored: it only founds a cluster, and this cluster has the voters " + text(voters)
                + ". To change them, use 'sluice cluster voters'");
    }

    private static String text(List<Integer> voters) {
        return voters.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
