/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.broker.RequestException.Reason;
import io.sluice.sql.catalog.Entries.Snapshot;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.syntax.Statement.ChangeOwner;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** Carries out a change of the owner: it checks all rights, stores the catalog in one step, and then changes each connector. */
final class OwnerChange {
    /** The node must get the result before it gives up. */
    private static final Duration CONNECTORS_TIME = Duration.ofMinutes(3);

    private final Session session;
    private final Services services;
    private final Changes changes;
    private final ChangeOwner statement;
    private final String owner;

    OwnerChange(Session session, Changes changes, ChangeOwner statement) {
        this.session = session;
        this.services = session.services();
        this.changes = changes;
        this.statement = statement;
        this.owner = statement.owner();
    }

    ObjectNode run() {
        String login = login();
        List<String> connectors = statement.scope() == ChangeOwner.Scope.USER
                ? session.connectors().ofUser(statement.name())
                : List.of();
        List<TopicRight> ofConnectors = session.connectors().rights(connectors);
        Owned owned = services.catalog().change(snapshot -> store(snapshot, login, ofConnectors));
        services.changed().run();
        String summary = owned.summary(change(connectors));
        if (!summary.isEmpty()) {
            return ScriptRun.result("definition", owner + " now owns " + summary)
                    .put("changed", true);
        }
        return ScriptRun.result(
                "definition", connectors.isEmpty() ? statement.name() + " owns nothing" : "Nothing has changed");
    }

    /** The node decides whether the caller may name this user. */
    private String login() {
        return services.resources()
                .clients()
                .connection()
                .connect(session.caller().login())
                .call("GET", "/v1/sql/owner?user=" + URLEncoder.encode(owner, UTF_8), null)
                .get("login")
                .asText();
    }

    private Owned store(Snapshot snapshot, String login, List<TopicRight> ofConnectors) {
        Owned owned = Owned.select(statement, snapshot.catalog());
        owned.queries().forEach(this::requireNoForeignLog);
        require(Stream.concat(owned.rights(), ofConnectors.stream()), login);
        Catalog after = owned.givenTo(owner, login, snapshot.topics());
        changes.requireRoom(after, snapshot.catalog(), owner);
        services.catalog().store(snapshot.catalog(), after);
        for (PersistentQuery query : owned.queries()) {
            after.query(query.id())
                    .reason()
                    .ifPresent(reason -> session.warn("The query " + query.id() + " stays stopped: " + reason));
        }
        return owned;
    }

    private void requireNoForeignLog(PersistentQuery query) {
        String old = query.origin().owner();
        if (!old.equals(owner)
                && query.plan().sources().stream().anyMatch(source -> Names.isLog(source.topic(), old))) {
            throw new SqlException("The query " + query.id() + " reads the processing log of " + old
                    + ", and each user has their own. Terminate it first. Nothing has changed");
        }
    }

    private void require(Stream<TopicRight> rights, String login) {
        String missing = services.resources()
                .clients()
                .as(
                        login,
                        Names.SESSION,
                        client -> rights.distinct()
                                .filter(right -> !has(client, right))
                                .map(TopicRight::toString)
                                .collect(Collectors.joining(", ")));
        if (!missing.isEmpty()) {
            throw new RequestException(Reason.FORBIDDEN, owner + " needs " + missing + ". Nothing has changed");
        }
    }

    /** A query reports a missing topic itself. */
    private static boolean has(Client client, TopicRight right) {
        try {
            return client.topic(right.topic())
                    .map(topic -> topic.authorizedOperations().contains(right.operation()))
                    .orElse(true);
        } catch (TopicAuthorizationException hidden) {
            return false;
        }
    }

    /** A failure is a warning, because the catalog has changed, and only a result gets into the audit log. */
    private int change(List<String> connectors) {
        Deadline deadline = Deadline.after(CONNECTORS_TIME);
        int changed = 0;
        for (String name : connectors) {
            if (deadline.hasPassed()) {
                session.warn("There was no time left for the connectors from " + name + " on. Repeat the statement");
                break;
            }
            try {
                session.connectors().setUser(name, owner);
                changed++;
            } catch (RequestException refused) {
                session.warn("The connector " + name + " was not changed. Remove the cause, and repeat the statement: "
                        + refused.getMessage());
            }
        }
        return changed;
    }
}
