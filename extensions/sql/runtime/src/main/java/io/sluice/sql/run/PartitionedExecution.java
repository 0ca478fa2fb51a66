/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.broker.Names;
import io.sluice.sql.evaluation.CountedProblems;
import io.sluice.sql.input.Job;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Topics;
import io.sluice.sql.source.Source;
import io.sluice.sql.topology.Environment;
import io.sluice.sql.topology.Topologies;
import java.util.Optional;
import java.util.regex.Pattern;

/** Runs a stored plan whose state is divided among a task for each partition. */
final class PartitionedExecution extends Execution {
    private static final String OUTGROWN = "The partitions of its topics have changed. An earlier release has planned"
            + " this query, and its state depends on them. " + TopicChanges.CREATE_AGAIN;

    /** Only Streams' words tell of a source that grew before any process noted its partitions. */
    private static final Pattern PARTITIONS_DIFFER =
            Pattern.compile("has invalid partitions|not co-partitioned|do not have the same number of partitions");

    private final Plan plan;

    PartitionedExecution(Plan plan) {
        this.plan = plan;
    }

    /** Each further process costs connections and memory for every query. */
    @Override
    int processes() {
        return 3;
    }

    @Override
    Parts build(Job job, Source sink, short replicas, Environment environment, CountedProblems problems) {
        Topics internal = name -> job
                .clients()
                .as(job.login(), job.name(), client -> client.topic(Names.application(job.name()) + "-" + name))
                .stream()
                .mapToInt(topic -> topic.partitions().size())
                .findFirst();
        return new Parts(Topologies.partitioned(plan, sink, internal, environment), Optional.empty());
    }

    @Override
    public Optional<String> advice() {
        return Optional.of("An earlier release has planned this query, so its result can depend on"
                + " how its sources are partitioned. Terminate it and create it again");
    }

    /** Streams would find the new partitions only with its next metadata, after minutes. */
    @Override
    boolean restartsForNewPartitions() {
        return true;
    }

    @Override
    Optional<String> obstacleToGrowth() {
        return plan.survivesMorePartitions() ? Optional.empty() : Optional.of(OUTGROWN);
    }

    @Override
    Optional<String> explain(Exception failure) {
        return PARTITIONS_DIFFER.matcher(failure.getMessage()).find() ? Optional.of(OUTGROWN) : Optional.empty();
    }

    /** The consumer of Streams follows a name to a new topic, and may keep its position. */
    @Override
    String resumptionOfNewSource() {
        return "RESUME goes on with it, but a query of an earlier release may have skipped its first records."
                + " To be sure, create the query again";
    }
}
