/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.evaluation.CountedProblems;
import io.sluice.sql.input.Job;
import io.sluice.sql.input.MergedInput;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.source.Source;
import io.sluice.sql.topology.Environment;
import io.sluice.sql.topology.Topologies;
import java.util.Optional;
import org.apache.kafka.streams.Topology;

/** How a persistent query runs: as one task, which merges its sources. Only a stored plan can need the subclass. */
public sealed class Execution permits PartitionedExecution {
    /** @param input empty if Streams reads the sources itself */
    record Parts(Topology topology, Optional<MergedInput> input) {}

    Execution() {}

    public static Execution of(Plan plan) {
        return plan.isPartitioned() ? new PartitionedExecution(plan) : new Execution();
    }

    int processes() {
        return 1;
    }

    Parts build(Job job, Source sink, short replicas, Environment environment, CountedProblems problems) {
        MergedInput input = Application.input(job, Optional.of(replicas), problems);
        return new Parts(Topologies.persistent(job.plan(), sink, input, environment), Optional.of(input));
    }

    /** What its owner should do about the query. */
    public Optional<String> advice() {
        return Optional.empty();
    }

    boolean restartsForNewPartitions() {
        return false;
    }

    /** Why the query must stop if a source gets more partitions. */
    Optional<String> obstacleToGrowth() {
        return Optional.empty();
    }

    /** Why the query must stop, if the words of a failure would not tell its owner. */
    Optional<String> explain(Exception failure) {
        return Optional.empty();
    }

    /** What {@code RESUME} does with a source that was created again. */
    String resumptionOfNewSource() {
        return TopicChanges.READS_FROM_START;
    }
}
