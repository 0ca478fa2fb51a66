/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.input.MergedInput;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.topology.Environment;
import io.sluice.sql.topology.LiveRow;
import io.sluice.sql.topology.Printing;
import io.sluice.sql.topology.Topologies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.apache.kafka.streams.Topology;

/**
 * What a live run computes.
 *
 * @param identity equal for two queries of one user if they give the same rows
 * @param plan empty for {@code PRINT}
 * @param earliest for each topic that it reads, whether it begins at the start
 */
public record LiveQuery(
        Object identity,
        Optional<Plan> plan,
        Map<String, Boolean> earliest,
        boolean hasState,
        OptionalLong limit,
        Builder topology) {
    /** Each run needs a new topology. */
    @FunctionalInterface
    public interface Builder {
        /** @param counted is run for each row; as in ksqlDB, a deleted one counts too */
        Topology build(String topic, Optional<MergedInput> input, Environment environment, Runnable counted);
    }

    /** @param form tells encoders apart that give other bytes */
    public static LiveQuery select(Plan plan, OptionalLong limit, Object form, Function<LiveRow, byte[]> encoder) {
        return new LiveQuery(
                List.of(plan, form),
                Optional.of(plan),
                StartOffsets.of(plan),
                Application.hasState(plan),
                limit,
                (topic, input, environment, counted) -> Topologies.live(
                        plan,
                        topic,
                        row -> {
                            byte[] encoded = encoder.apply(row);
                            counted.run();
                            return encoded;
                        },
                        input.orElseThrow(),
                        environment));
    }

    public static LiveQuery print(Statement.Print print, Function<LiveRow, byte[]> encoder) {
        return new LiveQuery(
                print,
                Optional.empty(),
                Map.of(print.topic(), print.fromBeginning()),
                print.interval() > 1,
                print.limit(),
                (topic, input, environment, counted) ->
                        Printing.topology(print.topic(), print.interval(), topic, environment, row -> {
                            counted.run();
                            return encoder.apply(row);
                        }));
    }

    /** Whether its rows from any moment on are those of a new run that begins then. */
    boolean canJoinAtEnd() {
        return !hasState && !earliest.containsValue(true);
    }

    /** Whether a new run would repeat all its rows. */
    boolean canJoinAtStart() {
        return !earliest.containsValue(false);
    }
}
