/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect;

import io.sluice.cluster.metadata.Restores;
import io.sluice.connect.health.ConnectorHealth;
import io.sluice.connect.service.MirrorAges;
import io.sluice.connect.service.PluginFolder;
import io.sluice.connect.service.StoredConnectors;
import io.sluice.connect.service.TaskRestarter;
import io.sluice.connect.service.WorkerId;
import io.sluice.connect.service.WorkerProgram;
import io.sluice.engine.proxy.EngineProxy;
import io.sluice.engine.supervisor.Engine;
import io.sluice.engine.supervisor.Timing;
import io.sluice.http.route.Json;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.settings.BrokerSettings;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Kafka Connect on one node. It keeps a worker running while the cluster has a connector. Until the first worker of a
 * cluster has created Connect's topics, it has no timer, no subscription and no file. Thread-safe.
 */
public final class ConnectService implements Service.Instance {
    public static final Service SERVICE = new Service() {
        @Override
        public void check(BrokerSettings settings) {
            WorkerProgram.check(settings);
        }

        @Override
        public Instance open(Node node, ServiceContext context) {
            return new ConnectService(node, context);
        }
    };

    private final Node node;
    private final PluginFolder plugins;
    private final Engine engine;
    private final EngineProxy proxy;
    private final StoredConnectors stored;
    private final TaskRestarter restarter;
    private final MirrorAges mirrorAges;
    private final ConnectorHealth health;

    private ConnectService(Node node, ServiceContext context) {
        this.node = node;
        this.plugins = PluginFolder.of(node.settings(), context.options().dataDirectory());
        this.engine = Engine.open(
                new WorkerProgram(
                        node,
                        context.options().dataDirectory(),
                        plugins,
                        () -> Restores.count(context.images().image()) > 0),
                Timing.standard(node.settings().longValue("sluice.connect.idle.ms")),
                context);
        this.proxy = new EngineProxy(engine, context.system(), Json.MAPPER);
        this.stored = new StoredConnectors(node, context);
        node.security().reserve(stored);
        this.restarter = new TaskRestarter(node, proxy, context);
        this.mirrorAges = new MirrorAges(proxy, context);
        this.health = new ConnectorHealth(node, proxy, mirrorAges::warnings, context);
    }

    /** This node's worker. */
    public Engine engine() {
        return engine;
    }

    /** Sends requests to this node's worker. */
    public EngineProxy proxy() {
        return proxy;
    }

    /** The connectors of the cluster. Reading them needs no worker. */
    public StoredConnectors stored() {
        return stored;
    }

    public PluginFolder plugins() {
        return plugins;
    }

    /** How often this node has restarted each connector or its tasks, since the node started. */
    public Map<String, Long> restarts() {
        return restarter.counts();
    }

    public MirrorAges mirrorAges() {
        return mirrorAges;
    }

    public ConnectorHealth health() {
        return health;
    }

    /** The node behind a {@code worker_id} in Connect's answers. Empty if no node is known to have that address. */
    public Optional<Integer> nodeOf(String workerId) {
        return WorkerId.nodeOf(workerId, node);
    }

    @Override
    public void started(Service.Scheduler scheduler) {
        stored.start(scheduler, this::check);
    }

    @Override
    public CompletionStage<Void> drain() {
        stored.close();
        return engine.close();
    }

    /** Not at each record: the topic also has connectors that were deleted long ago, and they must start no worker. */
    private void check() {
        stored.loaded();
        engine.setNeeded(node.httpAddress().isPresent() && !stored.known().isEmpty());
        restarter.check(stored.known().keySet());
        health.check(stored.known());
        mirrorAges.check(engine.obstacle().isEmpty() ? stored.known() : Map.of());
    }
}
