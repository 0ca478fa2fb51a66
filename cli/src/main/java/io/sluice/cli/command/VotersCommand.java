/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;

import io.sluice.cli.command.VoterPlan.Step;
import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.DuplicateVoterException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.VoterNotFoundException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code sluice cluster voters}. */
@Command(name = "voters", description = "Show the voters, or change them one at a time while the cluster runs.")
final class VotersCommand implements Callable<Integer> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    @Mixin
    private Connection connection;

    @Mixin
    private Output output;

    @Parameters(
            paramLabel = "NODE",
            arity = "0..1",
            split = ",",
            description = "All voters after the change, as in 1,2,3. Use 3 or 5 to survive the loss of a node.")
    private List<Integer> target;

    @Override
    public Integer call() throws Exception {
        if (target != null) {
            VoterPlan.requireWellFormed(target);
        }
        try (Admin admin = connection.admin()) {
            QuorumInfo quorum = quorum(admin);
            ClusterNodes nodes = ClusterNodes.of(connection, admin);
            List<Integer> before = ids(quorum);
            List<Integer> voters =
                    target == null ? before : change(admin, VoterPlan.steps(before, quorum.leaderId(), target, nodes));
            List<Integer> missing =
                    voters.stream().filter(node -> !nodes.runs(node)).toList();
            output.say((voters.size() == 1 ? "the only voter is " : "the voters are ")
                    + ClusterNodes.inWords(voters)
                    + (missing.isEmpty() ? "" : "; missing: " + ClusterNodes.inWords(missing)));
            if (voters.size() % 2 == 0) {
                output.warn(
                        voters.size() + " voters survive no more losses than " + (voters.size() - 1) + ": use 3 or 5");
            }
            output.printedJson(ordered("voters", voters, "missingVoters", missing, "changed", !voters.equals(before)));
        }
        return 0;
    }

    static List<Integer> ids(QuorumInfo quorum) {
        return quorum.voters().stream()
                .map(QuorumInfo.ReplicaState::replicaId)
                .sorted()
                .toList();
    }

    private List<Integer> change(Admin admin, List<Step> steps) throws Exception {
        List<Integer> voters;
        try {
            if (steps.isEmpty()) {
                awaitEarlierChange(admin);
            }
            for (Step step : steps) {
                retrying(() -> send(admin, step));
                output.say((step.adds() ? "added voter " : "removed voter ") + step.node());
            }
            voters = ids(quorum(admin));
        } catch (RetriableException e) {
            throw CommandFailure.failed("the change is not finished, so run the command again: " + Failures.line(e), e);
        }
        if (!Set.copyOf(voters).equals(Set.copyOf(target))) {
            throw CommandFailure.failed(
                    "another change has made the voters " + ClusterNodes.inWords(voters) + ": run the command again");
        }
        return voters;
    }

    /** The last step of an interrupted run may not be in force yet. A duplicate is reported only when it is. */
    private void awaitEarlierChange(Admin admin) throws Exception {
        retrying(() -> send(admin, new Step(true, target.get(0))));
    }

    private Void send(Admin admin, Step step) throws Exception {
        try {
            return connection.await(
                    step.adds()
                            ? admin.addRaftVoter(step.node(), Uuid.ZERO_UUID, Set.of())
                                    .all()
                            : admin.removeRaftVoter(step.node(), Uuid.ZERO_UUID).all());
        } catch (DuplicateVoterException | VoterNotFoundException done) {
            // An earlier attempt has taken effect.
            return null;
        }
    }

    private QuorumInfo quorum(Admin admin) throws Exception {
        return retrying(() -> connection.await(admin.describeMetadataQuorum().quorumInfo()));
    }

    /** Kafka's client does not repeat these requests when the controller moves, as it does if it loses its vote. */
    private <T> T retrying(Callable<T> request) throws Exception {
        long deadline = System.nanoTime() + connection.timeout().toNanos();
        while (true) {
            try {
                return request.call();
            } catch (RetriableException e) {
                if (System.nanoTime() - deadline >= 0) {
                    throw e;
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }
}
