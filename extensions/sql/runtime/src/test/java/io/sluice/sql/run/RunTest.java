/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.Limits;
import io.sluice.sql.Planning;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.catalog.QueryTopics;
import io.sluice.sql.definition.PersistentQuery;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A query starts again after a failure that may pass, and stops after any other. */
class RunTest {
    private int attempts;

    private Run failingWith(RuntimeException failure) {
        Planning planning = new Planning(Limits.DEFAULT);
        planning.run("""
                CREATE STREAM s (v INT) WITH (kafka_topic = 's1', value_format = 'JSON');
                CREATE STREAM copied AS SELECT v FROM s;
                """);
        PersistentQuery query = planning.catalog().query("CSAS_COPIED_1");
        Resources resources =
                new Resources(null, null, null, Limits.DEFAULT, new Counters(), planning::catalog, Runnable::run);
        return new Run(query, resources, new TopicWatch(query, null, null) {
            @Override
            Optional<TopicChanges> look(QueryTopics known) {
                attempts++;
                throw failure;
            }
        });
    }

    static Stream<RuntimeException> passingFailures() {
        return Stream.of(
                new TimeoutException("the cause"),
                new IllegalStateException("the cause"),
                new KafkaException(new InvalidReplicationFactorException("the cause")));
    }

    @ParameterizedTest
    @MethodSource("passingFailures")
    void aFailureThatMayPassIsShownButDoesNotStopTheQuery(RuntimeException failure) {
        Run run = failingWith(failure);

        assertThat(run.check(QueryTopics.NONE, false)).isEmpty();
        assertThat(run.status().state()).isEqualTo("failed");
        assertThat(run.status().reason().orElseThrow()).contains("the cause");
    }

    @Test
    void theNextStartComesAfterADelay() {
        Run run = failingWith(new TimeoutException("no broker"));
        Deadline earliest = Deadline.after(Duration.ofSeconds(1));

        boolean triedAgain = Deadline.after(Duration.ofSeconds(30))
                .await(() -> run.check(QueryTopics.NONE, false).isEmpty() && attempts == 2);

        assertThat(triedAgain).isTrue();
        assertThat(earliest.hasPassed()).isTrue();
    }

    @Test
    void aMissingRightStopsTheQueryWithoutAnotherStart() {
        Run run = failingWith(new TopicAuthorizationException("denied"));

        run.check(QueryTopics.NONE, false);

        Run.Stop stop = run.check(QueryTopics.NONE, false).orElseThrow();
        assertThat(stop.reason()).startsWith("denied. ").contains("RESUME", "REASSIGN OWNED BY");
        assertThat(stop.topics()).isEqualTo(QueryTopics.NONE);
        assertThat(attempts).isEqualTo(1);
    }
}
