/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Connection;
import io.sluice.sql.broker.Names;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** The SQL processes that are alive. Each is a member of one group, which reads nothing. Thread-safe. */
final class Members {
    private final Clients clients;
    private final String self;
    private KafkaConsumer<byte[], byte[]> consumer;
    private boolean left;

    Members(Clients clients) {
        this.clients = clients;
        this.self = "node-" + clients.connection().nodeId();
    }

    String self() {
        return self;
    }

    /** With this process. Call it often, because the group's rebalances wait for it. */
    Set<String> current() {
        poll();
        Set<String> members = new HashSet<>(Set.of(self));
        of(Names.ENGINE, clients.engine()).forEach(member -> members.add(member.clientId()));
        return members;
    }

    private synchronized void poll() {
        if (!left) {
            if (consumer == null) {
                join();
            }
            consumer.poll(Duration.ZERO);
        }
    }

    /** The others then take over at once, and not when the session has expired. */
    synchronized void leave(Duration timeout) {
        left = true;
        if (consumer != null) {
            consumer.close(CloseOptions.timeout(timeout));
        }
    }

    static Collection<MemberDescription> of(String group, Client client) {
        try {
            return Client.await(client.admin()
                            .describeConsumerGroups(List.of(group))
                            .all())
                    .get(group)
                    .members();
        } catch (GroupIdNotFoundException none) {
            return List.of();
        }
    }

    private void join() {
        Map<String, Object> settings = clients.connection().ofEngine();
        settings.putAll(Map.of(
                "group.id",
                Names.ENGINE,
                "client.id",
                self,
                "enable.auto.commit",
                false,
                "session.timeout.ms",
                10_000));
        consumer = Connection.reader(settings);
        consumer.subscribe(List.of(Names.CATALOG), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                consumer.pause(partitions);
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                // nothing was read
            }
        });
    }
}
