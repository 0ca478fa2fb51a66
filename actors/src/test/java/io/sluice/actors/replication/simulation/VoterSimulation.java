/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication.simulation;

import io.sluice.actors.replication.Mistake;
import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.replication.ReplicaEffect;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.actors.replication.VoterRules;
import io.sluice.actors.simulation.Network;
import io.sluice.actors.simulation.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** A run of the metadata partition. Its leader writes the sets into the log, and a node knows them only from there or from other nodes. */
final class VoterSimulation extends Simulation {
    private final VoterMistake planted;
    private final VoterRules rules;
    private final ReplicaSet flag;
    private final Map<SimulatedRecord, ReplicaSet> written = new HashMap<>();

    /** The voters in an image, by the offset from which on it has them. */
    private final NavigableMap<Long, ReplicaSet> images = new TreeMap<>();

    VoterSimulation(long seed, VoterMistake planted, Census census, List<String> trace) {
        super(seed, random -> new Weather(random, Weather.Kind.CHANGING_VOTERS), Mistake.NONE, census, trace);
        this.planted = planted;
        this.rules = planted.rules();
        this.flag = newest();
        images.put(0L, flag);
        nodes.forEach(node -> node.knownSet = flag);
    }

    // the controller

    @Override
    void changeSet() {
        anyOf(node -> leads(node) && !hasUncommittedSet(node)).ifPresent(leader -> change(leader, any().id));
    }

    private boolean hasUncommittedSet(SimulatedNode leader) {
        return LongStream.range(leader.core.highWatermark(), leader.log.endOffset())
                .anyMatch(offset -> written.containsKey(leader.log.get(offset)));
    }

    private void change(SimulatedNode leader, int id) {
        ReplicaSet set = image(leader);
        ReplicaCore.Standing standing = leader.core.standing();
        if (set.voters().equals(List.of(id))
                || !rules.isSettled(set.version(), standing.inForce() ? standing.version() : -1)) {
            return;
        }
        ReplicaSet next = set.next(id, !set.voters().contains(id));
        List<Integer> caughtUp = new ArrayList<>(List.of(leader.id));
        // Damage that the leader has not noticed yet would count against what the next set can stand.
        leader.core.progress().stream()
                .filter(follower -> follower.acknowledges() && node(follower.node()).whole)
                .forEach(follower -> caughtUp.add(follower.node()));
        if (leader.whole && rules.canTakeOver(set.voters(), next.voters(), caughtUp)) {
            write(leader, next);
        }
    }

    private void write(SimulatedNode leader, ReplicaSet next) {
        SimulatedRecord record = new SimulatedRecord(leader.leads, leader.log.endOffset(), leader.log.last());
        trace("      %d writes %s as %s", leader.id, next, record);
        written.put(record, next);
        leader.log.append(record);
        leader.perform(leader.core.appended(leader.log.endOffset()));
        if (planted == VoterMistake.ADOPTS_VOTERS_BEFORE_THEIR_COMMIT) {
            learn(leader, next);
        }
    }

    @Override
    void committed(SimulatedNode node, long highWatermark) {
        long before = oracle.size();
        super.committed(node, highWatermark);
        for (long offset = before; offset < oracle.size(); offset++) {
            ReplicaSet set = written.get(node.log.get(offset));
            if (set != null) {
                Violation.unless(set.version() == sets.size(), "%s is committed after %s", set, newest());
                sets.add(set);
                images.put(offset + 1, set);
            }
        }
    }

    /** Founding and downing rely on this check. */
    @Override
    void inForce(ReplicaSet set) {
        long unaware = set.voters().stream()
                .map(this::node)
                .filter(node -> node.onDisk.setVersion() >= set.version() && stored(node) < set.version())
                .count();
        Violation.unless(set.version() == 0 || unaware == 0, "%s is in force with voters that don't know it", set);
        super.inForce(set);
    }

    // what a node knows

    private ReplicaSet image(SimulatedNode node) {
        return images.floorEntry(node.core.highWatermark()).getValue();
    }

    private static int stored(SimulatedNode node) {
        return node.knownSet == null ? -1 : node.knownSet.version();
    }

    @Override
    ReplicaSet published() {
        return nodes.stream()
                .max(Comparator.comparingInt(VoterSimulation::stored))
                .orElseThrow()
                .knownSet;
    }

    @Override
    void learnSet(SimulatedNode node) {
        if (!node.runs()) {
            return;
        }
        if (peace || random(2) == 0) {
            learn(node, image(node));
        }
        if (planted != VoterMistake.LEARNS_FROM_THE_LOG_ALONE) {
            learn(node, heardBy(node));
        }
    }

    /** What some other node says, or the flag if that node can't be reached. */
    private ReplicaSet heardBy(SimulatedNode node) {
        if (peace) {
            return published();
        }
        SimulatedNode other = any();
        return other.runs() && !network.isCut(other.id, node.id) ? other.knownSet : flag;
    }

    private void learn(SimulatedNode node, ReplicaSet set) {
        if (set.version() > stored(node)) {
            trace("      %d stores %s", node.id, set);
            node.knownSet = set;
            node.perform(node.core.changeSet(set));
        }
    }

    @Override
    void deliver(Network.Envelope<List<SimulatedRecord>> envelope) {
        SimulatedNode to = node(envelope.to());
        if (rules.mayReceive(envelope.message(), stored(to))) {
            super.deliver(envelope);
        } else if (to.runs() && !network.isCut(envelope.from(), to.id)) {
            rules.refusal(envelope.message(), stored(to))
                    .ifPresent(refusal -> send(to, new ReplicaEffect.Send(envelope.from(), refusal)));
        }
    }

    @Override
    void confirmSet(SimulatedNode node, ReplicaEffect.ConfirmSet confirm) {
        if (confirm.version() == stored(node)) {
            node.confirmedEpoch = confirm.epoch();
        }
    }

    // starts and lost disks

    @Override
    void start(SimulatedNode node) {
        if (node.knownSet == null) {
            boolean founds = planted == VoterMistake.STARTS_A_BLANK_ONLY_VOTER;
            ReplicaSet heard = founds ? flag : heardBy(node);
            if (heard.voters().equals(List.of(node.id)) && !founds) {
                return;
            }
            node.knownSet = heard;
        } else if (planted == VoterMistake.PREFERS_THE_FLAG_TO_THE_STORED_VOTERS) {
            node.knownSet = flag;
        }
        super.start(node);
        if (node.knownSet.voters().equals(List.of(node.id))) {
            campaign(node);
        }
    }

    /** The observers of the metadata are not known to its voters. */
    @Override
    ReplicaSet withNonVoters(ReplicaSet set) {
        return set;
    }

    @Override
    boolean expectsBlank(SimulatedNode node) {
        return rules.expectsBlank(node.knownSet, node.id);
    }

    @Override
    void loseDisk(SimulatedNode node) {
        super.loseDisk(node);
        node.knownSet = null;
    }

    @Override
    boolean mayDamage(SimulatedNode damaged) {
        return super.mayDamage(damaged)
                && written.values().stream().allMatch(set -> set.version() < sets.size() || survives(set, damaged))
                && sets.stream().limit(Math.max(0, inForce())).allMatch(set -> staysReplaced(set, damaged));
    }

    /** If all voters of a replaced set take it for the newest, they hold an unclean election. An only voter does not start. */
    private boolean staysReplaced(ReplicaSet set, SimulatedNode damaged) {
        return set.voters().size() == 1
                || set.voters().stream().anyMatch(id -> id != damaged.id && stored(node(id)) > set.version());
    }
}
