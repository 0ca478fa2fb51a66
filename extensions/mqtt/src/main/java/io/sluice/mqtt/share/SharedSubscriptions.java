/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.share;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.mqtt.route.Routes;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.node.metrics.Meters;
import io.sluice.security.access.Access;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;

/** The members of shared subscriptions on one node, and what they have in common. Thread-safe. */
public final class SharedSubscriptions {
    final LongAdder skipped = new LongAdder();
    final LongAdder returned = new LongAdder();
    final LongAdder unconfirmed = new LongAdder();

    private final Node node;
    private final ServiceContext context;
    private final NodeRoutes routes;
    private final Set<Member> members = ConcurrentHashMap.newKeySet();

    /** Null until the first member joins. */
    private Routes knownRoutes;

    private List<UUID> knownTopics;

    /** Where MQTT's messages begin in each routed partition. */
    @FunctionalInterface
    public interface Origins {
        /** For a partition that has only just been created or routed. */
        long UNKNOWN = -1;

        long of(PartitionId partition);
    }

    public SharedSubscriptions(Node node, ServiceContext context, NodeRoutes routes) {
        this.node = node;
        this.context = context;
        this.routes = routes;
    }

    public SharedSubscription.Joiner joiner(
            Access access, String clientId, Executor connectionThread, Origins origins) {
        return (shareName, filter, started, available, failed) -> {
            startOnce();
            var group = new ShareGroup(node, routes, origins, shareName, filter);
            var member = new Member(
                    this, group, new Subscriber(access, clientId, connectionThread, started, available, failed));
            members.add(member);
            member.join();
            return member;
        };
    }

    void left(Member member) {
        members.remove(member);
    }

    private synchronized void startOnce() {
        if (knownRoutes != null) {
            return;
        }
        context.images().subscribe(this::metadataChanged);
        knownRoutes = routes.current();
        knownTopics = topicIds(knownRoutes);
        Meters meters = context.meters();
        meters.gauge("mqtt.shared.members", "members of shared subscriptions", members::size);
        meters.counter("mqtt.shared.skipped", "records that were no message for their shared subscription", skipped);
        meters.counter("mqtt.shared.returned", "messages that a member left to others without sending them", returned);
        meters.counter("mqtt.shared.unconfirmed", "results and renewals that a share group did not take", unconfirmed);
    }

    /**
     * A member that waits for records would not notice that its messages now go to another topic. One that does
     * not poll would stay in the group after a topic is deleted, and keep {@link GroupStart} from its work.
     */
    private synchronized void metadataChanged(ClusterImage image) {
        Routes current = routes.current();
        List<UUID> topics = topicIds(current);
        if (!current.equals(knownRoutes) || !topics.equals(knownTopics)) {
            knownRoutes = current;
            knownTopics = topics;
            members.forEach(Member::topicsChanged);
        }
    }

    private List<UUID> topicIds(Routes routed) {
        return routed.topics().stream()
                .flatMap(name -> node.metadata().topic(name).stream())
                .map(topic -> topic.id())
                .toList();
    }
}
