/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.membership.DoorMessage.Waits;
import io.sluice.cluster.membership.GoneVotes.Process;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/**
 * One run of a node in the {@link MembershipSimulation}. It has the real {@link JoinRule} and {@link DowningRule}, and stands in for
 * their actors and for Akka's gossip.
 */
final class SimulatedProcess {
    static final int NO_CLUSTER = -1;

    private static final long GRACE_MS = 2_000;
    private static final long REPEAT_MS = 1_000;

    final int broker;
    final int uid;
    final Process id;
    final MemoryVoterStore store;
    final int address;
    String clusterId;
    boolean alive = true;

    /** The uid of the founder. */
    int cluster = NO_CLUSTER;

    private final MembershipSimulation world;
    private final JoinRule join;
    private final DowningRule downing;
    private final long startedAtMs;

    /** By uid. These only grow, so gossip merges them. */
    private final BitSet joined = new BitSet();

    private final BitSet downed = new BitSet();
    private final BitSet removed = new BitSet();
    private final BitSet quarantinedBy = new BitSet();
    private final Set<Process> members = new HashSet<>();
    private final Set<Process> gone = new HashSet<>();
    private boolean seesMajority;

    /** Whether all members have once known of it. */
    private boolean up;

    /** Whether the downing rule may decide differently than at the last tick. Skipping it makes the simulation fast. */
    private boolean hasNews;

    SimulatedProcess(MembershipSimulation world, Process id, int address, MemoryVoterStore store, String dataOf) {
        this.world = world;
        this.id = id;
        this.broker = id.broker();
        this.uid = (int) id.uid();
        this.address = address;
        this.store = store;
        this.clusterId = dataOf;
        this.startedAtMs = world.nowMs();
        this.join = new JoinRule(broker, store, () -> clusterId, dataOf != null);
        this.downing = new DowningRule(broker, store, GRACE_MS);
    }

    boolean isMember() {
        return alive && cluster != NO_CLUSTER;
    }

    boolean seesMajority() {
        return isMember() && up && seesMajority;
    }

    boolean has(SimulatedProcess other) {
        return joined.get(other.uid) && !downed.get(other.uid);
    }

    int memberCount() {
        return members.size() + 1;
    }

    ReplicaSet set() {
        return store.current().orElse(null);
    }

    void tick() {
        if (isMember()) {
            gossip();
            up = up || members.stream().allMatch(member -> world.process(member).has(this));
            if (downed.get(uid)) {
                world.stop(this, "was declared dead");
            } else if (!up && join.givesUp(world.nowMs()) && !world.makes(MembershipMistake.A_JOIN_IS_NEVER_GIVEN_UP)) {
                world.stop(this, "gives up its join");
            } else {
                look();
            }
        } else {
            knock(false);
            if (world.nowMs() - startedAtMs >= ClusterDoor.LISTEN.toMillis() && join.founds(world.nowMs())) {
                world.founded(this);
                enter(uid);
            }
        }
    }

    /** A clean stop: those whom it reaches do not miss it. */
    void leave() {
        for (Process member : members) {
            if (world.reaches(this, world.process(member))) {
                world.process(member).down(id);
            }
        }
    }

    private void knock(boolean member) {
        VoterView view = join.view(world.nowMs());
        for (SimulatedProcess seed : world.nodes()) {
            if (member && world.reaches(this, seed) && seed.dropsMessagesOf(this)) {
                onMemberFound(seed);
            } else if (seed.uid != uid && world.reaches(this, seed)) {
                world.send(this, seed, () -> seed.onKnock(this, view, member));
            }
        }
    }

    private void onKnock(SimulatedProcess from, VoterView theirs, boolean member) {
        long nowMs = world.nowMs();
        if (!up) {
            if (!member) {
                tellToWait(from, join.onKnock(from.broker, whileWaiting(theirs), nowMs));
            }
        } else if (join.hearAsMember(theirs, nowMs)) {
            world.check(!join.conflictsWith(theirs, nowMs), "refuses a node of its own cluster", this);
            VoterView own = join.view(nowMs);
            if (!member && theirs.agreesWith(own) && !world.makes(MembershipMistake.A_RETURNING_VOTER_BREAKS_NO_TIE)) {
                downing.deadWith(from.broker, members, gone).forEach(this::down);
            }
            SimulatedProcess former = formerRun(from);
            if (!member && former != null && former.address != from.address) {
                tellToWait(from, Waits.A_CLUSTER);
            } else {
                world.send(this, from, () -> from.onOpened(this, own));
            }
        }
    }

    private void tellToWait(SimulatedProcess to, int supports) {
        VoterView own = join.view(world.nowMs());
        world.send(this, to, () -> {
            if (!to.isMember()) {
                to.join.onWaits(broker, supports, to.whileWaiting(own), world.nowMs());
            }
        });
    }

    private VoterView whileWaiting(VoterView theirs) {
        if (world.makes(MembershipMistake.SUPPORT_COUNTS_AT_ANY_VERSION) && store.isStored()) {
            return join.view(world.nowMs());
        } else if (world.makes(MembershipMistake.A_NODE_WITHOUT_DATA_SUPPORTS_AT_ONCE)) {
            return new VoterView(
                    theirs.clusterId(), theirs.ids(), theirs.version(), theirs.isStored(), true, theirs.hasMetadata());
        } else if (world.makes(MembershipMistake.ONLY_MEMBERS_PASS_SETS_ON) && theirs.version() > 0) {
            return new VoterView(
                    theirs.clusterId(), theirs.ids(), theirs.version(), false, theirs.hearsAll(), theirs.hasMetadata());
        }
        return theirs;
    }

    private void onOpened(SimulatedProcess from, VoterView theirs) {
        if (!isMember()) {
            if (join.onOpened(from.broker, theirs, world.nowMs())) {
                world.send(this, from, () -> from.onJoin(this));
            }
        } else {
            join.hearAsMember(theirs, world.nowMs());
            onMemberFound(from);
        }
    }

    private void onMemberFound(SimulatedProcess other) {
        if (up && !joined.get(other.uid) && !downing.seesMajority(members, gone)) {
            world.stop(this, "has found another cluster");
        }
    }

    /** Akka downs a former run at the same address, and lets the new one in after its removal. */
    private void onJoin(SimulatedProcess joiner) {
        SimulatedProcess former = formerRun(joiner);
        if (former != null && former.address == joiner.address) {
            down(former.id);
        } else if (former == null && joiner.alive && !joiner.isMember()) {
            joined.set(joiner.uid);
            joiner.merge(this);
            joiner.enter(cluster);
            updateMembers();
        }
    }

    private SimulatedProcess formerRun(SimulatedProcess of) {
        for (int run = joined.previousSetBit(of.uid - 1); run >= 0; run = joined.previousSetBit(run - 1)) {
            if (!removed.get(run) && world.process(run).broker == of.broker) {
                return world.process(run);
            }
        }
        return null;
    }

    private void enter(int founder) {
        cluster = founder;
        up = founder == uid;
        joined.set(uid);
        downing.refresh();
        updateMembers();
        world.note("is in", this);
    }

    private void down(Process member) {
        downed.set((int) member.uid());
        updateMembers();
    }

    private void gossip() {
        for (SimulatedProcess other : world.nodes()) {
            if (other.uid != uid && has(other) && world.reaches(this, other)) {
                if (other.removed.get(uid)) {
                    quarantinedBy.set(other.uid);
                } else if (!joined.equals(other.joined) || !downed.equals(other.downed)) {
                    merge(other);
                    updateMembers();
                }
            }
        }
    }

    private void merge(SimulatedProcess other) {
        joined.or(other.joined);
        downed.or(other.downed);
        removed.or(other.removed);
    }

    private void updateMembers() {
        hasNews = true;
        members.removeIf(member -> downed.get((int) member.uid()));
        for (int run = joined.nextSetBit(0); run >= 0; run = joined.nextSetBit(run + 1)) {
            Process member = world.process(run).id;
            if (!downed.get(run) && member.broker() != broker && members.add(member)) {
                downing.joined(member.broker());
            }
        }
    }

    private void look() {
        boolean newSet = !world.makes(MembershipMistake.DOWNING_KEEPS_THE_SET_OF_THE_START) && downing.refresh();
        boolean differs = hasNews && gone.retainAll(members);
        for (Process member : members) {
            boolean missed = quarantinedBy.get((int) member.uid()) || world.misses(this, world.process(member));
            differs |= missed ? gone.add(member) : !gone.isEmpty() && gone.remove(member);
        }
        boolean repeats = world.nowMs() % REPEAT_MS == 0;
        boolean forgets = gone.isEmpty() && world.makes(MembershipMistake.MEMBERS_DO_NOT_REPEAT_THEIR_SET);
        for (Process member : members) {
            if (newSet
                    || (differs && downing.isVoter())
                    || (repeats && !forgets && downing.repeatsTo(member.broker(), gone))) {
                tellVotes(world.process(member));
            }
        }
        if (hasNews || newSet || differs || !seesMajority) {
            act();
        }
        if (repeats && !seesMajority && !world.makes(MembershipMistake.A_MINORITY_LOOKS_FOR_NO_OTHER_CLUSTER)) {
            knock(true);
        }
    }

    private void act() {
        hasNews = false;
        if (gone.isEmpty()) {
            // Akka removes a member only while all others can be reached.
            removed.or(downed);
        }
        quarantinedBy.andNot(removed);
        downing.quarantined(!quarantinedBy.isEmpty() || world.makes(MembershipMistake.HALF_OF_THE_VOTERS_STOP));
        downing.dead(members, gone).forEach(this::down);
        seesMajority = downing.seesMajority(members, gone);
        if (downing.isCutOff(members, gone, world.nowMs())) {
            world.stop(this, "is cut off");
        }
    }

    private void tellVotes(SimulatedProcess to) {
        GoneVotes votes = downing.votesFor(to.broker, Set.copyOf(gone));
        world.send(this, to, () -> {
            to.hasNews = true;
            if (to.has(this) && to.downing.voted(votes)) {
                to.tellVotes(this);
            }
        });
    }

    boolean dropsMessagesOf(SimulatedProcess other) {
        return removed.get(other.uid);
    }

    @Override
    public String toString() {
        return "node " + broker + " (run " + uid + ", cluster " + cluster + (clusterId == null ? ", no data, " : ", ")
                + set() + ", up " + up + ", joined " + joined + ", downed " + downed + ", removed " + removed + ")";
    }
}
