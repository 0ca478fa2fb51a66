/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import io.sluice.sql.broker.Client;
import io.sluice.sql.broker.Clients;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.Names;
import io.sluice.sql.catalog.CatalogTopic;
import io.sluice.sql.catalog.Entries;
import io.sluice.sql.catalog.QueryTopics;
import io.sluice.sql.catalog.QueryTopics.Topic;
import io.sluice.sql.definition.PersistentQuery;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Compares the topics of one query with those in the catalog, and notes new ones there. Kafka Streams would notice a
 * change only after minutes, and replace a missing changelog with an empty one. One thread uses it.
 */
class TopicWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The broker that answers may not know a new topic yet, so a difference must last this long. */
    private static final Duration DOUBT = Duration.ofSeconds(3);

    /** A query creates internal topics only as it starts, and listing them costs more than describing the known ones. */
    private static final Duration LISTING = Duration.ofSeconds(20);

    private final PersistentQuery query;
    private final Clients clients;
    private final CatalogTopic catalog;
    private Deadline next = Deadline.after(Duration.ZERO);
    private Deadline listing = Deadline.after(LISTING);
    private Deadline doubt;

    TopicWatch(PersistentQuery query, Clients clients, CatalogTopic catalog) {
        this.query = query;
        this.clients = clients;
        this.catalog = catalog;
    }

    boolean isDue() {
        return doubt != null || next.hasPassed();
    }

    void expectNewTopics() {
        listing = Deadline.after(LISTING);
        next = Deadline.after(Duration.ZERO);
    }

    /** Empty while a reason to stop is still in doubt. */
    Optional<TopicChanges> look(QueryTopics known) {
        next = Deadline.after(INTERVAL);
        TopicChanges changes = new TopicChanges(query, known, find(known));
        if (changes.reason().isPresent()) {
            doubt = doubt == null ? Deadline.after(DOUBT) : doubt;
            return doubt.hasPassed() ? Optional.of(changes) : Optional.empty();
        }
        doubt = null;
        if (!changes.accepted().equals(known)) {
            catalog.note(Entries.TOPICS + query.job(), changes.accepted());
        }
        return Optional.of(changes);
    }

    private Map<String, Topic> find(QueryTopics known) {
        List<String> external = TopicChanges.external(query);
        Set<String> internal = new HashSet<>(known.byName().keySet());
        external.forEach(internal::remove);
        if (!listing.hasPassed()) {
            clients.engine().topics().stream()
                    .filter(name ->
                            name.startsWith(Names.application(query.job())) || name.equals(Names.task(query.job())))
                    .forEach(internal::add);
        }
        Map<String, Topic> found = describe(internal, clients.engine());
        // All queries of a user share this client. That of the job would cost a thread and connections for each.
        found.putAll(clients.as(query.origin().login(), Names.SESSION, client -> describe(external, client)));
        return found;
    }

    private static Map<String, Topic> describe(Collection<String> names, Client client) {
        Map<String, Topic> found = new HashMap<>();
        client.admin().describeTopics(names).topicNameValues().forEach((name, answer) -> {
            try {
                TopicDescription topic = Client.await(answer);
                found.put(
                        name,
                        new Topic(
                                Optional.of(topic.topicId().toString()),
                                topic.partitions().size()));
            } catch (UnknownTopicOrPartitionException missing) {
                // The caller sees that it is left out.
            } catch (TopicAuthorizationException nameless) {
                throw new TopicAuthorizationException(Set.of(name));
            }
        });
        return found;
    }
}
