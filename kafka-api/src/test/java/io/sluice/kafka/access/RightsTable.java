/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import io.sluice.kafka.testing.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A broker's answers to every case, in every version, from clients with and without the rights.
 *
 * @param before what the super user could read before the requests that must be refused
 * @param after the same afterwards
 */
record RightsTable(Map<Row, Answer> answers, List<Answer> before, List<Answer> after) {
    static final List<Case> CASES = Stream.of(
                    TopicCases.all(),
                    GroupCases.all(),
                    ShareCases.all(),
                    StreamsCases.all(),
                    TransactionCases.all(),
                    ClusterCases.all())
            .flatMap(List::stream)
            .toList();
    static final List<Row> ROWS = CASES.stream()
            .flatMap(use -> use.versions().boxed().flatMap(version -> rows(use, version)))
            .toList();
    static final List<Account> ACCOUNTS =
            ROWS.stream().map(Row::account).distinct().toList();

    /** Together, these show what the other APIs can change. */
    private static final Set<ApiRule> STATE = Set.of(
            ApiRule.METADATA,
            ApiRule.FETCH,
            ApiRule.OFFSET_FETCH,
            ApiRule.LIST_GROUPS,
            ApiRule.LIST_TRANSACTIONS,
            ApiRule.DESCRIBE_CONFIGS,
            ApiRule.DESCRIBE_ACLS,
            ApiRule.DESCRIBE_CLIENT_QUOTAS,
            ApiRule.DESCRIBE_USER_SCRAM_CREDENTIALS,
            ApiRule.DESCRIBE_SHARE_GROUP_OFFSETS);

    enum Kind {
        /** The client has only the rights that are checked before one that it lacks; for the first, none at all. */
        LACKING,
        /** It has all rights, and a DENY for one. */
        DENIED,
        /** It has all rights, but asks for a hidden resource. */
        HIDDEN,
        /** The same for one that does not exist. */
        MISSING,
        /** It has exactly the rights needed. */
        EXACT,
        /** It asks for a hidden resource and then for its own. */
        MIXED,
        /** It is a super user. */
        ROOT
    }

    /** @param need the index of the right that is lacking or denied */
    record Row(Case use, int version, Kind kind, int need) {
        Row as(Kind other) {
            return new Row(use, version, other, 0);
        }

        boolean isPermitted() {
            return kind == Kind.EXACT || kind == Kind.MIXED || kind == Kind.ROOT;
        }

        Account account() {
            return switch (kind) {
                case LACKING -> Account.with(use.needs().subList(0, need));
                case DENIED -> Account.with(use.needs(), use.needs().get(need));
                case ROOT -> Account.ROOT;
                default -> Account.with(use.needs());
            };
        }

        Answer send(BrokerFixture broker) {
            List<String> owners = switch (kind) {
                case HIDDEN -> List.of(Scene.HIDDEN);
                case MISSING -> List.of(Scene.MISSING);
                case MIXED -> List.of(Scene.HIDDEN, Scene.OWN);
                default -> List.of(Scene.OWN);
            };
            return broker.answer(new Scene(broker, account(), version, owners, isPermitted()), use.request());
        }

        @Override
        public String toString() {
            return use + " v" + version + " " + kind + " as " + account().name();
        }
    }

    private static Stream<Row> rows(Case use, int version) {
        return Stream.of(Kind.values()).flatMap(kind -> {
            int count = switch (kind) {
                case LACKING, DENIED -> use.needs().size();
                case HIDDEN, MISSING, MIXED -> use.items() == null ? 0 : 1;
                case EXACT, ROOT -> 1;
            };
            return IntStream.range(0, count).mapToObj(need -> new Row(use, version, kind, need));
        });
    }

    static RightsTable ofSluice(Path folder) throws Exception {
        try (Cluster cluster = Cluster.start(folder, 1, id -> BrokerFixture.settings(ACCOUNTS))) {
            return of(cluster.member(1).port());
        }
    }

    static RightsTable of(int port) throws IOException {
        try (var broker = new BrokerFixture(port)) {
            broker.fill(ACCOUNTS);
            Map<Row, Answer> answers = new HashMap<>();
            List<Answer> before = state(broker);
            ROWS.stream().filter(row -> !row.isPermitted()).forEach(row -> answers.put(row, row.send(broker)));
            List<Answer> after = state(broker);
            ROWS.stream().filter(Row::isPermitted).forEach(row -> answers.put(row, row.send(broker)));
            return new RightsTable(answers, before, after);
        }
    }

    private static List<Answer> state(BrokerFixture broker) {
        List<String> owners = List.of(Scene.OWN, Scene.HIDDEN);
        return CASES.stream()
                .filter(use -> STATE.contains(use.rule()) && !use.variant().startsWith("creating"))
                .map(use ->
                        broker.answer(new Scene(broker, Account.ROOT, use.maxVersion(), owners, false), use.request()))
                .toList();
    }
}
