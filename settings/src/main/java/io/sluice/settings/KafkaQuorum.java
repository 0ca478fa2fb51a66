/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import io.sluice.settings.ClusterSettings.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps the members of a Kafka cluster together. If each started as a cluster of one, the records of a topic would be
 * split between them. Controllers that are also brokers become seeds and voters; other members are refused.
 */
public final class KafkaQuorum {
    /** An empty file in the data folder of a node that has joined in this way. */
    static final String MARKER = "kafka-quorum";

    private static final String QUORUM = "controller.quorum.voters";
    private static final String BOOTSTRAP = "controller.quorum.bootstrap.servers";
    private static final String ROLES = "process.roles";
    private static final String ZOOKEEPER = "zookeeper.connect";
    private static final String FACTOR = "default.replication.factor";
    private static final Pattern VOTER = Pattern.compile("(\\d{1,9})@(?:[^/]+://)?(.+)");

    private final WrittenSettings written;
    private final Findings findings;
    private final int self;
    private final boolean ranAlone;

    KafkaQuorum(WrittenSettings written, int self, Path data) {
        this.written = written;
        this.findings = written.findings();
        this.self = self;
        this.ranAlone = DataFolder.hasRun(data) && !Files.exists(data.resolve(MARKER));
    }

    /** Tells later starts that the data belongs to a cluster of the voters. Call it before the node joins. */
    public static void remember(BrokerSettings settings) throws IOException {
        Path marker = settings.dataDirectory().resolve(MARKER);
        if (settings.followsKafkaQuorum() && !Files.exists(marker)) {
            Files.createFile(marker);
        }
    }

    /** Returns whether it has set seeds and voters. */
    boolean follow() {
        if (written.isSet(ClusterSettings.SEEDS) || written.isSet(ClusterSettings.VOTERS)) {
            List.of(QUORUM, BOOTSTRAP, ROLES).stream()
                    .filter(written::isSet)
                    .forEach(key -> findings.warn(key + ": without effect, because --seeds or --voters is set"));
            return false;
        }
        List<String> roles = written.list(ROLES);
        Map<Integer, HostPort> voters = findings.attempt(this::voters, Map.of());
        if (roles.size() == 1) {
            notAlone(ROLES + "=" + roles.get(0) + ": Sluice has no separate controllers; every node is both");
        } else if (!voters.isEmpty() && !voters.containsKey(self)) {
            notAlone(QUORUM + ": node " + self + " is not among them, and Sluice has no separate controllers");
        } else if (voters.size() > 1) {
            return join(voters);
        } else if (voters.isEmpty() && written.list(BOOTSTRAP).size() > 1) {
            notAlone(BOOTSTRAP + ": names several nodes, but not their numbers");
        } else {
            checkAlone(voters.isEmpty());
        }
        return false;
    }

    private void checkAlone(boolean mayHaveOthers) {
        boolean replicates = written.isSet(FACTOR) && Integer.parseInt(written.get(FACTOR)) > 1;
        String key = written.isSet(ZOOKEEPER) ? ZOOKEEPER : written.isSet(QUORUM) ? QUORUM : BOOTSTRAP;
        if (written.isSet(key) && mayHaveOthers && replicates) {
            notAlone(key + ": with " + FACTOR + "=" + written.get(FACTOR)
                    + " this is one broker of several, but Sluice can't find the others through this setting");
        } else if (written.isSet(key) && (mayHaveOthers || replicates)) {
            findings.warn(key + ": Sluice finds no other nodes through this setting, so this node runs alone;"
                    + " to join others, set --seeds and --voters");
        }
    }

    private Map<Integer, HostPort> voters() {
        Map<Integer, HostPort> voters = new TreeMap<>();
        for (String text : written.list(QUORUM)) {
            Matcher voter = VOTER.matcher(text);
            if (!voter.matches()) {
                throw new InvalidConfigException(QUORUM + "=" + text + ": must be like 1@host:port");
            }
            // Compose files for one node often leave out the host.
            String address = voter.group(2).replaceFirst("^:", "localhost:");
            voters.put(Integer.valueOf(voter.group(1)), ClusterSettings.address(QUORUM, address));
        }
        return voters;
    }

    private boolean join(Map<Integer, HostPort> voters) {
        if (ranAlone) {
            notAlone(QUORUM + ": names " + voters.size() + " nodes");
            return false;
        }
        if (voters.values().stream().distinct().count() < voters.size()) {
            notAlone(QUORUM + ": several nodes have the same address, so they can't find each other");
            return false;
        }
        if (isProtected() && !Boolean.parseBoolean(written.get("sluice.cluster.tls"))) {
            findings.refuse(QUORUM + ": the controllers use TLS or SASL, and their port would be open to anybody;"
                    + " set sluice.cluster.tls=true on all nodes");
        }
        int odd = voters.size() - 1 + voters.size() % 2;
        String ids = voters.keySet().stream().limit(odd).map(String::valueOf).collect(Collectors.joining(","));
        if (odd < voters.size()) {
            findings.warn(QUORUM + ": Sluice needs an odd number of voters; those that vote are " + ids);
        }
        written.derive(ClusterSettings.VOTERS, ids, QUORUM);
        written.derive(
                ClusterSettings.SEEDS,
                voters.values().stream().map(HostPort::toString).collect(Collectors.joining(",")),
                QUORUM);
        if (!written.isSet(ClusterSettings.LISTEN)) {
            written.derive(ClusterSettings.LISTEN, voters.get(self).toString(), QUORUM);
        }
        return true;
    }

    private boolean isProtected() {
        ProtocolMap protocols = new ProtocolMap(written.get(ProtocolMap.KEY), findings);
        return written.list("controller.listener.names").stream().anyMatch(protocols::isSecured);
    }

    /** A node that has run alone goes on, because its data can't be merged with that of the others. */
    private void notAlone(String reason) {
        if (ranAlone) {
            findings.warn(reason + ". This node keeps running alone, because its data belongs to a cluster of one");
        } else {
            findings.refuse(reason + ". Alone, each node would get only a part of the records: set --seeds and"
                    + " --voters to form a cluster, or --voters " + self + " to run alone");
        }
    }
}
