/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.service;

import akka.actor.typed.Behavior;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.connection.Connections;
import io.sluice.mqtt.feed.NodeFeed;
import io.sluice.mqtt.publish.NodePublisher;
import io.sluice.mqtt.publish.Publisher;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.mqtt.session.SessionCoordinators;
import io.sluice.mqtt.session.SessionRelay;
import io.sluice.mqtt.session.SessionRequest;
import io.sluice.mqtt.session.SessionResponse;
import io.sluice.mqtt.share.SharedSubscriptions;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.node.lag.GroupLags;
import io.sluice.node.retention.MissedRecords;
import io.sluice.settings.BrokerSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/** MQTT on one node. It runs also without a port, because any node may lead the topics of sessions and retained messages. */
public final class MqttService implements Service.Instance {
    public static final Service SERVICE = new Service() {
        @Override
        public List<InternalTopic> topics() {
            return List.of(SessionCoordinators.TOPIC, NodeFeed.TOPIC);
        }

        @Override
        public void check(BrokerSettings settings) {
            NodeRoutes.check(settings);
        }

        @Override
        public Map<String, Function<String, Optional<String>>> clusterSettings() {
            return NodeRoutes.clusterSettings();
        }

        @Override
        public Instance open(Node node, ServiceContext context) {
            check(node.settings());
            return new MqttService(node, context);
        }
    };

    private final ServiceContext context;
    private final MqttMetrics metrics;
    private final AtomicBoolean used = new AtomicBoolean();
    private final NodeFeed feed;
    private final SessionRelay relay;
    private final SessionCoordinators coordinators;
    private final Connections connections;

    private MqttService(Node node, ServiceContext context) {
        this.context = context;
        MissedRecords missed = node.service(MissedRecords.class);
        metrics = new MqttMetrics((partition, records) -> node.metadata()
                .topic(partition.topicId())
                .ifPresent(topic -> missed.addOfSession(topic.name(), records)));
        MqttLimits limits = MqttLimits.of(node.settings());
        NodeRoutes routes = new NodeRoutes(node);
        Publisher publisher = new NodePublisher(node, context, routes);
        feed = new NodeFeed(node, context, routes, limits);
        relay = new SessionRelay(context, metrics, this::serve);
        SessionCoordinators.Parts parts = new SessionCoordinators.Parts(feed, publisher, routes, relay, metrics);
        coordinators = new SessionCoordinators(node, context, parts, limits.sessionsMax());
        connections = new Connections(
                node, context, parts, new SharedSubscriptions(node, context, routes), limits, this::onUse);
    }

    private void serve(SessionRequest request, Consumer<SessionResponse> reply) {
        if (request instanceof SessionRequest.Evict evict) {
            connections.evict(evict.owner(), evict.reasonCode());
            reply.accept(SessionResponse.Done.INSTANCE);
        } else if (request instanceof SessionRequest.LiveFilters live) {
            connections
                    .filters(live.clientId())
                    .thenAccept(filters -> reply.accept(filters.<SessionResponse>map(SessionResponse.Listed::new)
                            .orElse(SessionResponse.Done.INSTANCE)));
        } else {
            coordinators.submit(request, reply);
        }
    }

    private void onUse() {
        if (!used.get() && used.compareAndSet(false, true)) {
            metrics.register(context.meters());
            coordinators.register(context.meters());
        }
    }

    @Override
    public Optional<Behavior<Void>> at(PartitionHandle leader) {
        onUse();
        return coordinators.at(leader).or(() -> feed.at(leader));
    }

    @Override
    public List<?> parts() {
        return List.of(connections, relay, coordinators);
    }

    @Override
    public void started(Service.Scheduler scheduler) {
        feed.started(scheduler);
        GroupLags.interval(context.options().settings())
                .ifPresent(interval -> scheduler.every(interval, coordinators::checkLogStarts));
    }
}
