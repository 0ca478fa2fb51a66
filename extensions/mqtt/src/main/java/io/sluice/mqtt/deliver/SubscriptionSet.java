/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.deliver;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.MessageLog;
import io.sluice.mqtt.feed.StoredMessage;
import io.sluice.mqtt.message.FilterTree;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.state.Subscription;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/** The subscriptions of one connection, and the retained messages that are still due for them. */
public final class SubscriptionSet {
    /** How a message is delivered: once, with the highest QoS and the identifiers of all matching subscriptions. */
    record Match(StoredMessage stored, int qos, boolean retain, List<Integer> identifiers) {}

    /** Retained messages from the given positions on are not sent as such, because they are still to come. */
    record DueRetained(String name, Map<PartitionId, Long> before) {}

    /** Up to so many filters, trying each is quick, and saves a device the memory of a tree. */
    private static final int WITHOUT_TREE_MAX = 100;

    private final String clientId;
    private final Map<String, Subscription> byName = new LinkedHashMap<>(2);
    /** The names of the subscriptions by their filters. Null while there have been few. */
    private FilterTree<String> tree;

    private Queue<DueRetained> due = LazyQueue.empty();

    SubscriptionSet(String clientId, List<Subscription> stored) {
        this.clientId = clientId;
        stored.forEach(this::add);
    }

    private void add(Subscription subscription) {
        byName.put(subscription.name(), subscription);
        if (tree != null) {
            tree.add(subscription.filter(), subscription.name());
        } else if (byName.size() > WITHOUT_TREE_MAX) {
            tree = new FilterTree<>();
            byName.forEach((name, each) -> tree.add(each.filter(), name));
        }
    }

    /** At least the subscriptions that match a topic. */
    private Collection<Subscription> candidates(String topic) {
        if (tree == null) {
            return byName.values();
        }
        List<Subscription> found = new ArrayList<>();
        tree.match(topic, name -> found.add(byName.get(name)));
        return found;
    }

    /** Null if there is none. */
    public Subscription get(String name) {
        return byName.get(name);
    }

    public Collection<Subscription> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /** @param positions where the offers for its filter begin */
    void put(Subscription subscription, Map<PartitionId, Long> positions) {
        String name = subscription.name();
        add(subscription);
        due.removeIf(each -> each.name().equals(name));
        if (subscription.retainedAfter() != null) {
            due = LazyQueue.with(due, new DueRetained(name, positions));
        }
    }

    void remove(String name) {
        Subscription removed = byName.remove(name);
        if (removed != null && tree != null) {
            tree.remove(removed.filter(), name);
        }
        due.removeIf(each -> each.name().equals(name));
    }

    /**
     * Null if no subscription wants the message.
     *
     * @param retained whether it comes from the table, and so from before the subscriptions
     */
    Match match(StoredMessage stored, boolean retained) {
        Message message = stored.message();
        int qos = -1;
        boolean retain = retained;
        List<Integer> identifiers = List.of();
        for (Subscription each : candidates(message.topic())) {
            if (!each.isShared()
                    && each.filter().matches(message.topic())
                    && !(each.noLocal() && clientId.equals(message.clientId()))
                    && (retained || stored.offset() >= each.since().getOrDefault(stored.partition(), 0L))) {
                qos = Math.max(qos, each.qos());
                retain |= each.retainAsPublished() && message.retain();
                if (each.identifier() != 0) {
                    identifiers = identifiers.isEmpty() ? new ArrayList<>() : identifiers;
                    identifiers.add(each.identifier());
                }
            }
        }
        return qos < 0 ? null : new Match(stored, Math.min(qos, message.qos()), retain, identifiers);
    }

    static Match matchOf(Subscription subscription, StoredMessage stored, int qosMax, boolean retain) {
        return new Match(
                stored,
                Math.min(qosMax, Math.min(subscription.qos(), stored.message().qos())),
                retain,
                subscription.identifier() == 0 ? List.of() : List.of(subscription.identifier()));
    }

    /** Null if no retained messages are due. */
    DueRetained dueRetained() {
        return due.peek();
    }

    /** Takes one step through the retained messages that are due. Null if that step has nothing to send. */
    Match nextRetained(MessageLog log) {
        DueRetained first = due.element();
        Subscription subscription = byName.get(first.name());
        StoredMessage next = log.nextRetained(subscription.filter(), subscription.retainedAfter());
        byName.put(
                first.name(),
                subscription.with(
                        subscription.since(),
                        next == null ? null : next.message().topic()));
        if (next == null) {
            due.remove();
            due = LazyQueue.trimmed(due);
            return null;
        }
        boolean own = subscription.noLocal() && clientId.equals(next.message().clientId());
        return own || next.offset() >= first.before().getOrDefault(next.partition(), 0L)
                ? null
                : matchOf(subscription, next, 2, true);
    }

    /** The subscriptions to save. They forget where they began once the session has come that far. */
    List<Subscription> snapshot(Map<PartitionId, Long> positions) {
        byName.replaceAll((name, each) ->
                each.since().isEmpty() ? each : each.with(beyond(each.since(), positions), each.retainedAfter()));
        return List.copyOf(byName.values());
    }

    static Map<PartitionId, Long> beyond(Map<PartitionId, Long> offsets, Map<PartitionId, Long> positions) {
        Map<PartitionId, Long> beyond = new HashMap<>(offsets);
        beyond.entrySet().removeIf(each -> each.getValue() <= positions.getOrDefault(each.getKey(), 0L));
        return beyond.isEmpty() ? Map.of() : Map.copyOf(beyond);
    }
}
