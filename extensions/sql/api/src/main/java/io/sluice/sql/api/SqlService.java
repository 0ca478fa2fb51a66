/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api;

import io.sluice.engine.node.TopicFollower;
import io.sluice.engine.supervisor.Engine;
import io.sluice.engine.supervisor.EngineState;
import io.sluice.engine.supervisor.Timing;
import io.sluice.http.query.QueryCatalog;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.security.engine.EngineResources;
import io.sluice.sql.api.process.ProcessClient;
import io.sluice.sql.api.process.ProcessMetrics;
import io.sluice.sql.api.process.SqlProgram;
import io.sluice.sql.api.process.StoredQueries;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * SQL on one node. It keeps the process running while the catalog has a query. Until the first statement in a cluster has
 * created the catalog, it has no timer, no subscription and no file. Thread-safe.
 */
public final class SqlService implements Service.Instance, QueryCatalog {
    public static final Service SERVICE = SqlService::new;

    private final Node node;
    private final Engine engine;
    private final ProcessClient process;
    private final ProcessMetrics metrics;
    private final TopicFollower catalog;
    private final StoredQueries queries = new StoredQueries();

    private SqlService(Node node, ServiceContext context) {
        this.node = node;
        this.engine = Engine.open(
                new SqlProgram(node, context.options().dataDirectory()),
                Timing.standard(node.settings().longValue("sluice.sql.idle.ms")),
                context);
        this.process = new ProcessClient(node, engine, context);
        this.metrics = new ProcessMetrics(process, context.meters());
        this.catalog = new TopicFollower(node, context, EngineResources.SQL_CATALOG);
    }

    @Override
    public List<?> parts() {
        return List.of(this, process);
    }

    @Override
    public boolean hasQueries() {
        return !queries.isEmpty();
    }

    @Override
    public void started(Service.Scheduler scheduler) {
        catalog.start(scheduler, queries::apply, this::check);
    }

    @Override
    public CompletionStage<Void> drain() {
        catalog.close();
        return engine.close();
    }

    /** Not at each record: the topic also has queries that ended long ago, and they must start no process. */
    private void check() {
        engine.setNeeded(node.httpAddress().isPresent() && (!queries.isEmpty() || metrics.hasReaders()));
        if (engine.state() == EngineState.RUNNING) {
            process.learn(metrics.status());
            metrics.refresh();
        } else {
            metrics.stopped();
        }
    }
}
