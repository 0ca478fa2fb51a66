/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import io.sluice.schemas.lookup.SchemaId;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Caller;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.NodeRegistry;
import io.sluice.sql.syntax.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;

/** {@code ASSERT} waits until a topic or schema exists, or does not, and fails the script otherwise. */
record Assertions(Services services, Caller caller) {
    private static final long DEFAULT_TIMEOUT_MS = 1_000;

    String check(Statement.AssertTopic assertion) {
        Map<String, String> wanted = assertion.exists() ? assertion.properties() : Map.of();
        wanted.keySet().stream()
                .filter(name -> !Set.of("PARTITIONS", "REPLICAS").contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new SqlException("ASSERT TOPIC compares PARTITIONS and REPLICAS, but not " + name);
                });
        BooleanSupplier exists = () -> caller.ifExists(AclOperation.DESCRIBE, assertion.topic())
                .map(topic ->
                        Map.of("PARTITIONS", "" + topic.partitions().size(), "REPLICAS", "" + Client.replicas(topic)))
                .filter(actual -> actual.entrySet().containsAll(wanted.entrySet()))
                .isPresent();
        String what = "The topic " + assertion.topic() + (wanted.isEmpty() ? "" : " with " + new TreeMap<>(wanted));
        return await(what, exists, assertion.exists(), assertion.timeoutMs());
    }

    String check(Statement.AssertSchema assertion) {
        if (assertion.subject().isEmpty() && assertion.id().isEmpty()) {
            throw new SqlException("ASSERT SCHEMA needs a SUBJECT or an ID");
        }
        // A new client for each try, because it keeps what it has found.
        Supplier<NodeRegistry> registry =
                () -> services.resources().clients().connection().registry(caller.login());
        OptionalLong id = assertion.id();
        BooleanSupplier exists = () -> assertion
                .subject()
                .map(subject ->
                        registry.get().ids(subject).stream().anyMatch(one -> id.isEmpty() || one == id.getAsLong()))
                .orElseGet(() -> id.getAsLong() <= Integer.MAX_VALUE
                        && registry.get()
                                .find(new SchemaId.Numeric((int) id.getAsLong()))
                                .isPresent());
        String what = "A schema"
                + assertion
                        .subject()
                        .map(subject -> " of the subject " + subject)
                        .orElse("") + (id.isPresent() ? " with the id " + id.getAsLong() : "");
        return await(what, exists, assertion.exists(), assertion.timeoutMs());
    }

    private String await(String what, BooleanSupplier exists, boolean wanted, OptionalLong timeoutMs) {
        services.limits().require(Limit.LOOKUP_TIMEOUT_MS, timeoutMs.orElse(0), "The timeout in milliseconds");
        Deadline deadline = Deadline.after(Duration.ofMillis(timeoutMs.orElse(DEFAULT_TIMEOUT_MS)));
        BooleanSupplier holds = () -> {
            caller.forget();
            return exists.getAsBoolean() == wanted;
        };
        services.lookups().inSlot(() -> {
            if (!deadline.await(holds)) {
                throw new SqlException(what + (wanted ? " does not exist" : " exists"));
            }
        });
        return what + (wanted ? " exists" : " does not exist");
    }
}
