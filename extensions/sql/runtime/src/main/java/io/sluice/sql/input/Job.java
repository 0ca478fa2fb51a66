/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

import io.sluice.sql.Limits;
import io.sluice.sql.Settings;
import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Names;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Lineage;
import io.sluice.sql.merge.Waits;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Timing;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * A query that reads its sources, and its ways to the cluster.
 *
 * @param catalog gives the newest that the process has read
 * @param threads for requests that block
 */
public record Job(
        String name,
        String login,
        Plan plan,
        boolean isLive,
        DeletedRecords deleted,
        Limits limits,
        Clients clients,
        Supplier<Catalog> catalog,
        Executor threads) {
    private static final long RECENT_WAIT_MS = 250;
    private static final long OLD_WAIT_MS = 1_000;

    /** All queries of a user share this client. */
    <T> T ask(Function<Client, T> request) {
        return clients.as(login, Names.SESSION, request);
    }

    /** A persistent query keeps the order even if it does not need it, because another may read its result. */
    Waits waits() {
        Optional<Long> chosen = plan.settings().number(Settings.Setting.IDLE_MS);
        return new Waits(
                chosen.orElse(plan.has(Timing::needsOrder) ? RECENT_WAIT_MS : Waits.NONE),
                chosen.orElse(isLive && !plan.hasStore() ? Waits.NONE : OLD_WAIT_MS),
                plan.has(Timing::joinsStream));
    }

    boolean needsOrder() {
        return plan.has(Timing::needsOrder) || new Lineage(catalog.get()).isRead(name);
    }

    /** A user who chooses the interval gets it, because it also decides which changes the cache merges. */
    public boolean commitsEarly() {
        return !isLive
                && plan.settings().get(Settings.Setting.COMMIT_INTERVAL_MS).isEmpty();
    }

    /** Whether its changelogs can be ahead of its offsets after a crash. */
    boolean isAtLeastOnce() {
        return !isLive && plan.settings().get(Settings.Setting.GUARANTEE).equals(Optional.of("at_least_once"));
    }

    /** @throws SqlException if one is missing */
    List<TopicDescription> describeSources() {
        return ask(client -> plan.sources().stream()
                .map(source -> client.existing(source.topic()))
                .toList());
    }

    /** The same job after the user has accepted that it goes on without deleted records. */
    public Job skippingAtStart() {
        return new Job(name, login, plan, isLive, DeletedRecords.SKIP_AT_START, limits, clients, catalog, threads);
    }
}
