/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.membership.GoneVotes.Process;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Who is declared dead: whomever a majority of the voters sees no more; and a node that sees less than half of them stops itself, for the others
 * go on without it. Two nodes that decide differently for a moment do no harm: replicas decide who leads by epochs and majorities.
 *
 * <ul>
 *   <li>A vote counts only from a voter that this node itself sees: one that it can't hear can't have taken its vote back either.
 *   <li>A voter that was never there, or has left by itself, is not lost: a cluster that starts or is stopped node by node stops
 *       nobody. It is lost when it is a member and is not seen.
 *   <li>A vote counts only at the same version of the voters. Members send each other their set until all have the newest.
 *   <li>Exactly half of the voters wait, because the other half can't go on either. A voter that returns breaks the tie.
 *   <li>Less than half can't remove an unreachable member, which keeps returning voters out. They stop when one asks to join.
 * </ul>
 *
 * <p>Pure: time is given. This class is not thread-safe.
 */
final class DowningRule {
    private final int self;
    private final VoterStore store;
    private final long graceMs;
    private final Map<Integer, GoneVotes> votes = new HashMap<>();
    private List<Integer> voters = List.of();
    private Optional<ReplicaSet> changed = Optional.empty();
    private int version;
    private boolean quarantined;
    private boolean keepsVoterOut;
    private long lostSinceMs = -1;

    /** @param graceMs without a majority for so long, this node stops itself */
    DowningRule(int self, VoterStore store, long graceMs) {
        this.self = self;
        this.store = store;
        this.graceMs = graceMs;
        refresh();
    }

    /** Follows the store. Returns whether the version has changed, which all members must be told. */
    boolean refresh() {
        int before = version;
        store.current().ifPresent(set -> {
            voters = set.voters();
            version = set.version();
            changed = version > 0 ? Optional.of(set) : Optional.empty();
        });
        return version != before;
    }

    int self() {
        return self;
    }

    boolean isVoter() {
        return voters.contains(self);
    }

    int majority() {
        return voters.size() / 2 + 1;
    }

    /** What another member sees. Returns whether it needs an answer, because it does not know that this node has its set. */
    boolean voted(GoneVotes theirs) {
        votes.put(theirs.from(), theirs);
        if (theirs.version() > version) {
            store.learn(theirs.voters().orElseThrow());
        }
        return theirs.version() == version && theirs.heardVersion() < version;
    }

    /** What an earlier run of a broker has said does not count for this one. */
    void joined(int broker) {
        votes.remove(broker);
    }

    /** Whether a member has declared this node dead. The others do go on then, with voters that this node may not know. */
    void quarantined(boolean now) {
        quarantined = now;
    }

    GoneVotes votesFor(int broker, Set<Process> gone) {
        return new GoneVotes(self, gone, changed, versionOf(broker));
    }

    /** Whether the votes must be sent to a member again, for they may have been lost. */
    boolean repeatsTo(int broker, Set<Process> gone) {
        return (isVoter() && !gone.isEmpty()) || versionOf(broker) < version;
    }

    private int versionOf(int broker) {
        GoneVotes theirs = votes.get(broker);
        return theirs == null ? 0 : theirs.version();
    }

    /**
     * Those who are to be declared dead.
     *
     * @param members without those that are declared dead already
     * @param gone those of them whom this node sees no more
     */
    Set<Process> dead(Set<Process> members, Set<Process> gone) {
        return missedBy(majority(), members, gone);
    }

    /** The same when a node with the same voters waits to join. It sees no member, and can't get in while some are unreachable. */
    Set<Process> deadWith(int waiting, Set<Process> members, Set<Process> gone) {
        keepsVoterOut |= voters.contains(waiting) && !gone.isEmpty();
        boolean breaksTie =
                waiting != self && voters.contains(waiting) && seesHalf(members, gone) && !sees(waiting, members, gone);
        if (!breaksTie) {
            return Set.of();
        }
        Set<Process> dead = missedBy(majority() - 1, members, gone);
        // One vote may decide here, and the message that took it back may have been lost.
        dead.retainAll(gone);
        return dead;
    }

    private static boolean sees(int broker, Set<Process> members, Set<Process> gone) {
        return members.stream().anyMatch(member -> member.broker() == broker && !gone.contains(member));
    }

    private boolean seesHalf(Set<Process> members, Set<Process> gone) {
        return !quarantined && 2 * votersSeen(members, gone) == voters.size();
    }

    private Set<Process> missedBy(int needed, Set<Process> members, Set<Process> gone) {
        Map<Process, Integer> count = new HashMap<>();
        if (isVoter()) {
            gone.forEach(process -> count.merge(process, 1, Integer::sum));
        }
        for (Process member : members) {
            GoneVotes theirs = votes.get(member.broker());
            if (theirs != null
                    && theirs.version() == version
                    && voters.contains(member.broker())
                    && !gone.contains(member)) {
                theirs.gone().forEach(process -> count.merge(process, 1, Integer::sum));
            }
        }
        // A voter does not watch its former run, but has replaced it.
        for (Process former : gone) {
            if (voters.contains(former.broker()) && sees(former.broker(), members, gone)) {
                count.merge(former, 1, Integer::sum);
            }
        }
        Set<Process> dead = new HashSet<>();
        for (Process member : members) {
            if (member.broker() != self && count.getOrDefault(member, 0) >= needed) {
                dead.add(member);
            }
        }
        return dead;
    }

    /** How many of the voters this node sees, itself included. */
    int votersSeen(Set<Process> members, Set<Process> gone) {
        int seen = isVoter() ? 1 : 0;
        for (Process member : members) {
            if (member.broker() != self && voters.contains(member.broker()) && !gone.contains(member)) {
                seen++;
            }
        }
        return seen;
    }

    boolean seesMajority(Set<Process> members, Set<Process> gone) {
        return votersSeen(members, gone) >= majority();
    }

    /** Whether this node has been without a majority for too long. */
    boolean isCutOff(Set<Process> members, Set<Process> gone, long nowMs) {
        boolean missesVoter =
                gone.stream().anyMatch(process -> members.contains(process) && voters.contains(process.broker()));
        boolean lost = (missesVoter || quarantined || (keepsVoterOut && !gone.isEmpty()))
                && !seesMajority(members, gone)
                && !seesHalf(members, gone);
        if (!lost) {
            keepsVoterOut = false;
            lostSinceMs = -1;
            return false;
        }
        lostSinceMs = lostSinceMs < 0 ? nowMs : lostSinceMs;
        return nowMs - lostSinceMs >= graceMs;
    }
}
