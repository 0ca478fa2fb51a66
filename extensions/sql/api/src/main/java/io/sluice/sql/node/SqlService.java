/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.node;

import io.sluice.cluster.Node;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.security.EngineResources;
import io.sluice.cluster.service.Service;
import io.sluice.cluster.service.ServiceContext;
import io.sluice.engine.node.TopicFollower;
import io.sluice.engine.supervisor.Engine;
import io.sluice.engine.supervisor.EngineState;
import io.sluice.engine.supervisor.Timing;
import io.sluice.http.query.QueryCatalog;
import io.sluice.sql.node.process.ProcessClient;
import io.sluice.sql.node.process.ProcessMetrics;
import io.sluice.sql.node.process.SqlProgram;
import io.sluice.sql.node.process.StoredQueries;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * SQL on one node. It keeps the process running while the catalog has a query. Until the first statement in a cluster has
 * created the catalog, it has no timer, no subscription and no file. Thread-safe.
 */
public final class SqlService implements Service.Instance, QueryCatalog {
    public static final Service SERVICE = new Service() {
        /** An engine claims its topics when it first starts; see {@link EngineResources}. */
        @Override
        public List<InternalTopic> topics() {
            return List.of();
        }

        @Override
        public Instance open(Node node, ServiceContext context) {
            return new SqlService(node, context);
        }
    };

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final Node node;
    private final ServiceContext context;
    private final Engine engine;
    private final ProcessClient process;
    private final ProcessMetrics metrics;
    private final TopicFollower catalog;
    private final StoredQueries queries = new StoredQueries();
    private final AtomicBoolean following = new AtomicBoolean();

    private SqlService(Node node, ServiceContext context) {
        this.node = node;
        this.context = context;
        this.engine = Engine.open(
                new SqlProgram(node, context.options().dataDirectory()),
                Timing.standard(node.settings().longValue("sluice.sql.idle.ms")),
                context);
        this.process = new ProcessClient(node, engine, context);
        this.metrics = new ProcessMetrics(process, context.meters());
        this.catalog = new TopicFollower(node, context.system(), EngineResources.SQL_CATALOG.topic());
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
        if (node.settings().http().isPresent()) {
            context.images().subscribe(image -> followIfClaimed(scheduler));
            followIfClaimed(scheduler);
        }
    }

    @Override
    public CompletionStage<Void> drain() {
        catalog.close();
        return engine.close();
    }

    private void followIfClaimed(Service.Scheduler scheduler) {
        if (!following.get() && catalog.hasTopic() && following.compareAndSet(false, true)) {
            catalog.follow(queries::apply);
            scheduler.every(CHECK_INTERVAL, this::check);
        }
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
