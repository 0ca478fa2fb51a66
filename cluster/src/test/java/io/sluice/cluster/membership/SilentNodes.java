/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.sluice.cluster.membership.GoneVotes.Process;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Three voters that listen to each other, without threads and in no real time: heartbeats, votes, pauses, and what the failure detectors and the
 * {@link DowningRule} make of them. Messages wait for a node that stands still, as they do in its socket's buffer; when it goes on it looks first and
 * reads later, which is the worse order.
 */
final class SilentNodes {
    static final long PAUSE_MS = 2_000;
    static final long START_PAUSE_MS = 30_000;

    private static final int NODES = 3;
    private static final long STEP_MS = 20;
    private static final long LOOK_MS = 100;
    private static final long HEARTBEAT_MS = 400;
    private static final long GRACE_MS = 2_000;
    private static final Config CONFIG = ConfigFactory.parseMap(Map.of(
            "threshold",
            8.0,
            "max-sample-size",
            1_000,
            "min-std-deviation",
            "50ms",
            "heartbeat-interval",
            HEARTBEAT_MS + "ms",
            "acceptable-heartbeat-pause",
            PAUSE_MS + "ms",
            "start-pause",
            START_PAUSE_MS + "ms"));

    /** How long a node stands still, and how long it runs in between: up to so much each. */
    record Pauses(long stillMsMax, long runsMsMax) {}

    private final class Node {
        private final int id;
        private final Map<Integer, PortAwareFailureDetector> detectors = new HashMap<>();
        private final Process run;
        private final DowningRule rule;
        private final Newcomers newcomers;
        private final Set<Process> refusing = new HashSet<>();
        private final WakingTime waking = new WakingTime(nowMs);
        private final Queue<Runnable> inbox = new ArrayDeque<>();
        private final Set<Integer> missed = new TreeSet<>();
        private Pauses pauses;
        private boolean still;
        private long changesAtMs;
        private long looksAtMs;
        private long beatsAtMs;
        private boolean silent;
        private boolean cutOff;

        Node(int id) {
            this.id = id;
            this.rule = new DowningRule(id, MemoryVoterStore.ofFlag(List.of(1, 2, 3)), GRACE_MS);
            this.run = new Process(id, nextUid++);
            this.newcomers = new Newcomers(run, START_PAUSE_MS);
            newcomers.joined(run, waking.at(nowMs));
        }

        /** It has a detector of its own for each run of a peer. */
        void meet(Node peer) {
            if (peer.id != id) {
                PortAwareFailureDetector detector = new PortAwareFailureDetector(CONFIG, null, () -> nowMs);
                detector.heartbeat();
                detectors.put(peer.id, detector);
                newcomers.joined(peer.run, waking.at(nowMs));
            }
        }

        void step() {
            if ((still || pauses != null) && nowMs >= changesAtMs) {
                still = !still;
                if (pauses != null) {
                    changesAtMs = nowMs + random.nextLong(still ? pauses.stillMsMax() : pauses.runsMsMax()) + 1;
                }
            }
            if (still || silent || cutOff) {
                return;
            }
            if (nowMs >= looksAtMs) {
                looksAtMs = nowMs + LOOK_MS;
                look();
            }
            while (!inbox.isEmpty()) {
                inbox.remove().run();
            }
            if (nowMs >= beatsAtMs) {
                beatsAtMs = nowMs + HEARTBEAT_MS;
                detectors.keySet().forEach(peer -> send(peer, () -> node(peer).send(id, () -> heard(peer))));
                tellSettled();
            }
        }

        private void tellSettled() {
            for (int peer : detectors.keySet()) {
                if (newcomers.isNew(process(peer), waking.at(nowMs))) {
                    Set<Process> settled = newcomers.settled(waking.at(nowMs));
                    send(peer, () -> node(peer).newcomers.told(settled));
                }
            }
        }

        private void heard(int peer) {
            detectors.get(peer).heartbeat();
        }

        private void look() {
            long wakingMs = waking.at(nowMs);
            Set<Process> gone = new HashSet<>();
            detectors.forEach((peer, detector) -> {
                detector.settled(!newcomers.isNew(process(peer), wakingMs));
                if (!detector.isAvailable()) {
                    gone.add(process(peer));
                    missed.add(peer);
                }
            });
            detectors.keySet().forEach(peer -> send(peer, () -> node(peer).rule.voted(GoneVotes.first(id, gone))));
            Set<Process> members = new HashSet<>();
            detectors.keySet().stream()
                    .filter(peer -> !dead.contains(peer))
                    .forEach(peer -> members.add(process(peer)));
            rule.dead(members, gone).forEach(process -> dead.add(process.broker()));
            cutOff = rule.isCutOff(members, newcomers.surelyGone(gone, refusing, wakingMs), wakingMs);
        }

        private void send(int to, Runnable message) {
            if (!silent) {
                node(to).inbox.add(message);
            }
        }
    }

    private final Random random;
    private final List<Node> nodes = new ArrayList<>();
    private final Set<Integer> dead = new TreeSet<>();
    private long nowMs;
    private long nextUid;

    SilentNodes(long seed) {
        random = new Random(seed);
        for (int id = 1; id <= NODES; id++) {
            nodes.add(new Node(id));
        }
        nodes.forEach(node -> nodes.forEach(node::meet));
    }

    private Node node(int id) {
        return nodes.get(id - 1);
    }

    private Process process(int id) {
        return node(id).run;
    }

    void run(long ms) {
        for (long end = nowMs + ms; nowMs < end; nowMs += STEP_MS) {
            nodes.forEach(Node::step);
        }
    }

    /** All stand still for so long, and go on one after the other within a second. */
    void sleep(long ms) {
        nowMs += ms;
        nodes.forEach(node -> {
            node.still = true;
            node.changesAtMs = nowMs + random.nextLong(1_000);
        });
    }

    /** It leaves, and a new process joins in its place. */
    void restart(int id) {
        Process former = process(id);
        Node fresh = new Node(id);
        nodes.set(id - 1, fresh);
        for (Node node : nodes) {
            node.newcomers.left(former);
            node.meet(fresh);
            fresh.meet(node);
        }
    }

    /** From now on it stands still again and again. */
    void pause(int id, Pauses pauses) {
        node(id).pauses = pauses;
    }

    /** Nothing is heard of it any more; its port refuses nothing. */
    void silence(int id) {
        node(id).silent = true;
    }

    /** Its process ends, and the kernel refuses who knocks at its port. */
    void kill(int id) {
        silence(id);
        nodes.forEach(node -> {
            if (node.id != id) {
                node.detectors.get(id).refused(true);
                node.refusing.add(process(id));
            }
        });
    }

    /** Whom a node has ever taken for gone. */
    Set<Integer> missedBy(int id) {
        return node(id).missed;
    }

    /** Whom a majority has taken for gone. */
    Set<Integer> dead() {
        return dead;
    }

    /** Whether it has stopped itself. */
    boolean isCutOff(int id) {
        return node(id).cutOff;
    }
}
