/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.Planning;
import io.sluice.sql.catalog.QueryTopics;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Origin;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.syntax.Bindings;
import io.sluice.sql.syntax.Script;
import io.sluice.sql.syntax.Statement.ChangeOwner;
import io.sluice.sql.syntax.Syntax;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OwnedTest {
    private static final String SUMS = "CTAS_SUMS_1";

    private Catalog catalog;

    @BeforeEach
    void annOwnsAll() {
        Planning planning = new Planning(Limits.DEFAULT);
        planning.run("""
                CREATE TYPE amount AS INT;
                CREATE STREAM query (owner STRING KEY, to amount) WITH (kafka_topic = 'in1', format = 'JSON');
                CREATE TABLE sums AS SELECT owner, SUM(to) AS owned FROM query GROUP BY owner;
                CREATE STREAM copy AS SELECT * FROM query;
                INSERT INTO copy SELECT * FROM query;""");
        catalog = Owned.select(new ChangeOwner(ChangeOwner.Scope.USER, "", "User:ann"), planning.catalog())
                .givenTo("User:ann", "ann", Map.of());
    }

    @Test
    void aStatementSelectsOnlyWhatItNames() {
        assertThat(select("REASSIGN OWNED BY ann TO bob").summary(1))
                .isEqualTo("2 streams, 1 table, 1 type, 3 queries, 1 connector");
        assertThat(select("REASSIGN OWNED BY 'User:ann' TO bob").queries()).hasSize(3);
        assertThat(select("REASSIGN OWNED BY Ann TO bob").summary(0)).isEmpty();
        assertThat(select("ALTER STREAM copy OWNER TO bob").summary(0)).isEqualTo("1 stream, 1 query");
        assertThat(select("ALTER QUERY ctas_sums_1 OWNER TO bob").summary(0)).isEqualTo("1 table, 1 query");
        assertThat(select("ALTER QUERY insertquery_3 OWNER TO bob").summary(0)).isEqualTo("1 query");
        assertThatThrownBy(() -> select("ALTER STREAM sums OWNER TO bob")).hasMessageContaining("is a table");
    }

    @Test
    void theNewOwnerMustReadTheSourcesAndWriteTheResult() {
        assertThat(select("ALTER TABLE sums OWNER TO bob").rights().map(TopicRight::toString))
                .containsExactly("READ on the topic in1", "WRITE on the topic SUMS");
    }

    @Test
    void aStoppedQueryGoesOnAsItWasWithTheNewLogin() {
        PersistentQuery running = catalog.query(SUMS);
        Origin bob = new Origin("", "User:bob", "bob");

        Catalog after = giveToBob(running.stopped("no right"), Optional.of("id"));

        assertThat(after.query(SUMS)).isEqualTo(running.withOrigin(bob));
        assertThat(after.sources().get(Name.unquoted("sums")).origin()).isEqualTo(bob);
        assertThat(after.query("CSAS_COPY_2")).isEqualTo(catalog.query("CSAS_COPY_2"));
    }

    @Test
    void aPausedQueryStaysPaused() {
        Catalog after = giveToBob(catalog.query(SUMS).withPaused(true), Optional.of("id"));

        assertThat(after.query(SUMS).paused()).isTrue();
    }

    @Test
    void aQueryThatHasLostATopicStaysStopped() {
        Catalog after = giveToBob(catalog.query(SUMS).stopped("deleted"), Optional.empty());

        assertThat(after.query(SUMS).reason()).contains("deleted");
    }

    private Catalog giveToBob(PersistentQuery query, Optional<String> sourceId) {
        catalog = catalog.withQuery(SUMS, query);
        QueryTopics topics = new QueryTopics(Map.of("in1", new QueryTopics.Topic(sourceId, 1)));
        return select("ALTER TABLE sums OWNER TO bob").givenTo("User:bob", "bob", Map.of(query.job(), topics));
    }

    private Owned select(String text) {
        return Owned.select(
                (ChangeOwner)
                        Syntax.statement(Script.split(text, Limits.DEFAULT).get(0), Bindings.NONE, Limits.DEFAULT),
                catalog);
    }
}
