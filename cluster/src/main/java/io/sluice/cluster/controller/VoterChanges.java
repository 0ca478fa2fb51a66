/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.actors.replication.VoterRules;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Decides on changes of the voters. Unlike other decisions, these also depend on what the leader of the metadata knows of its replicas. */
final class VoterChanges {
    /** The answer to a request that is to be repeated. */
    static final ErrorCode PENDING = ErrorCode.REASSIGNMENT_IN_PROGRESS;

    private static final VoterRules RULES = new VoterRules();

    /**
     * The replicas of the metadata.
     *
     * @param inForce the version of the voters that is in force in the controller's epoch, or -1
     * @param live nodes that are in the cluster now
     * @param caughtUp those of them that acknowledge, and have fetched since the change was asked for
     */
    record Replicas(int inForce, Set<Integer> live, Set<Integer> caughtUp) {}

    private VoterChanges() {}

    static Decision<Outcome> decide(ClusterImage image, ControllerRequest.ChangeVoter request, Replicas replicas) {

        ReplicaSet set = image.voters().orElseThrow();
        int id = request.id();
        if (!RULES.isSettled(set.version(), replicas.inForce())) {
            return Decision.nothing(unconfirmed(set));
        } else if (set.voters().contains(id) == request.votes()) {
            return Decision.nothing(set.version() == request.version() ? unchanged(request) : Outcome.DONE);
        } else if (set.version() != request.version()) {
            return refused("Another request has changed the voters to " + set.voters() + ". Check them and try again.");
        } else if (set.voters().equals(List.of(id))) {
            return refused("Node " + id + " is the only voter. Add another one first.");
        } else if (request.votes() && !replicas.live().contains(id)) {
            return refused("Node " + id + " is not running in this cluster. Start it with --seeds first.");
        } else if (request.votes() && !image.brokers().containsKey(id)) {
            return Decision.nothing(new Outcome(PENDING, "Node " + id + " has not registered yet. Check its log."));
        }
        return change(set, set.next(id, request.votes()), replicas);
    }

    private static Decision<Outcome> change(ReplicaSet set, ReplicaSet next, Replicas replicas) {
        if (!RULES.canTakeOver(set.voters(), next.voters(), replicas.live())) {
            return refused("The voters " + next.voters() + " would have no majority without "
                    + outside(next, replicas.live()) + ". Start or remove the missing voters first.");
        } else if (!RULES.canTakeOver(set.voters(), next.voters(), replicas.caughtUp())) {
            return Decision.nothing(new Outcome(
                    PENDING,
                    "The nodes " + outside(next, replicas.caughtUp())
                            + " have not caught up with the metadata. Check their logs."));
        }
        return new Decision<>(List.of(new MetadataRecord.VotersSet(next)), unconfirmed(next));
    }

    /** Adds the voters to a batch if the metadata lacks them: in a new or upgraded cluster, or after an unclean election. */
    static <R> Decision<R> recording(ReplicaSet known, ClusterImage image, Decision<R> decision) {
        if (decision.records().isEmpty()
                || image.voters().map(ReplicaSet::version).orElse(-1) >= known.version()) {
            return decision;
        }
        List<MetadataRecord> records = new ArrayList<>(decision.records());
        records.add(new MetadataRecord.VotersSet(known));
        return new Decision<>(records, decision.answer());
    }

    private static List<Integer> outside(ReplicaSet set, Set<Integer> nodes) {
        return set.voters().stream().filter(voter -> !nodes.contains(voter)).toList();
    }

    private static Outcome unchanged(ControllerRequest.ChangeVoter request) {
        return request.votes()
                ? new Outcome(ErrorCode.DUPLICATE_VOTER, "Node " + request.id() + " is already a voter.")
                : new Outcome(ErrorCode.VOTER_NOT_FOUND, "Node " + request.id() + " is not a voter.");
    }

    private static Outcome unconfirmed(ReplicaSet set) {
        return new Outcome(
                PENDING, "A majority of the voters " + set.voters() + " has yet to confirm them. Check that they run.");
    }

    private static Decision<Outcome> refused(String message) {
        return Decision.nothing(new Outcome(ErrorCode.INVALID_REQUEST, message));
    }
}
