/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.client;

import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.deliver.Delivery;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.share.SharedSubscription;
import io.sluice.mqtt.state.Subscription;
import io.sluice.security.identity.UserText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Carries out SUBSCRIBE and UNSUBSCRIBE for one connection, and holds its memberships in shared subscriptions. */
final class SubscriptionChanges {

    private final ClientSession session;
    private final Delivery delivery;
    private final FilterBudget budget;
    private Map<String, SharedSubscription> groups = Map.of();

    SubscriptionChanges(ClientSession session, Delivery delivery) {
        this.session = session;
        this.delivery = delivery;
        this.budget = new FilterBudget(
                session.node.metrics().filterBytes, session.node.limits().subscriptionsMax(), session.isPersistent());
    }

    /**
     * Registers the subscriptions of a session that has been resumed. The feed catches up first: no position is saved for
     * QoS 0, so a node that lags would send again what the previous one has sent.
     */
    void resume(Runnable then) {
        Collection<Subscription> all = delivery.subscriptions().all();
        if (all.isEmpty()) {
            then.run();
            return;
        } else if (!budget.set(all)) {
            session.close(new Reason(Reason.QUOTA_EXCEEDED, "The node has no memory for the filters of the session."));
            return;
        }
        session.node.feed().change(session, filtersOf(all), List.of(), positions -> {
            if (session.isEnding()) {
                return;
            }
            delivery.resume(positions);
            // A right may come back, and the client must be able to connect in order to unsubscribe.
            all.stream()
                    .filter(Subscription::isShared)
                    .forEach(each -> join(each, result -> {
                        if (!result.isFailure()) {
                            delivery.joined(each.name(), groups.get(each.name()));
                            delivery.send();
                        } else if (result.code() != Reason.NOT_AUTHORIZED) {
                            session.close(result);
                        }
                    }));
            then.run();
        });
    }

    void subscribe(int packetId, List<SubscriptionRequest> requests, Consumer<Runnable> done) {
        Map<String, Subscription> granted = new LinkedHashMap<>();
        List<Integer> codes = new ArrayList<>();
        for (SubscriptionRequest request : requests) {
            codes.add(grant(request, granted));
        }
        List<Subscription> joining = granted.values().stream()
                .filter(each -> each.isShared() && !delivery.hasJoined(each.name()))
                .toList();
        // A resumed session may still be joining, and SUBACK must tell how that ends.
        joining.forEach(each -> leave(each.name()));
        BiConsumer<String, Reason> refuse = (name, reason) -> {
            granted.remove(name);
            session.node.metrics().log.warn("share " + reason.code(), () -> refusal(name, reason.text()));
            IntStream.range(0, codes.size())
                    .filter(index -> requests.get(index).name().equals(name))
                    .forEach(index -> codes.set(index, reason.code()));
        };
        joinAll(
                joining,
                refuse,
                () -> register(granted.values(), () -> {
                    joining.stream()
                            .filter(each -> granted.containsKey(each.name()))
                            .forEach(each -> delivery.joined(each.name(), groups.get(each.name())));
                    session.commit(() -> done.accept(() -> {
                        session.replies.subAck(packetId, codes);
                        delivery.setRunning(!session.isEnding());
                    }));
                }));
    }

    /** Returns the code for SUBACK. */
    private int grant(SubscriptionRequest request, Map<String, Subscription> granted) {
        boolean exists = delivery.subscriptions().get(request.name()) != null || granted.containsKey(request.name());
        Subscription subscription;
        try {
            subscription = request.toSubscription(exists);
        } catch (IllegalArgumentException invalid) {
            return refuse(request, Reason.TOPIC_FILTER_INVALID, "The filter is invalid.");
        }
        if (!session.rights.maySubscribe(subscription.filter())) {
            return refuse(request, Reason.NOT_AUTHORIZED, "The user may not read it.");
        }
        String limit = exists ? null : budget.add(subscription);
        if (limit != null) {
            session.node.metrics().reached(MqttMetrics.Limit.SUBSCRIPTIONS);
            return refuse(request, Reason.QUOTA_EXCEEDED, limit);
        }
        // The retained messages of an earlier filter in the same packet stay due.
        granted.merge(
                request.name(),
                subscription,
                (earlier, later) ->
                        later.retainedAfter() == null ? later.with(later.since(), earlier.retainedAfter()) : later);
        return subscription.qos();
    }

    private int refuse(SubscriptionRequest request, int code, String cause) {
        session.node.metrics().log.warn(cause, () -> refusal(request.name(), cause));
        return code;
    }

    private String refusal(String filter, String cause) {
        return "Refusing the filter " + UserText.quoted(filter) + " of the MQTT client "
                + UserText.quoted(session.clientId()) + ": " + cause;
    }

    private void recount() {
        budget.set(session.isEnding() ? List.of() : delivery.subscriptions().all());
    }

    private void joinAll(List<Subscription> joining, BiConsumer<String, Reason> refuse, Runnable then) {
        if (joining.isEmpty()) {
            then.run();
            return;
        }
        Subscription first = joining.get(0);
        join(first, result -> {
            if (result.isFailure()) {
                refuse.accept(first.name(), result);
            }
            joinAll(joining.subList(1, joining.size()), refuse, then);
        });
    }

    private void join(Subscription subscription, Consumer<Reason> then) {
        String name = subscription.name();
        Consumer<Reason> started = result -> {
            if (result.isFailure()) {
                leave(name);
            }
            then.accept(result);
        };
        groups = groups.isEmpty() ? new HashMap<>(2) : groups;
        groups.put(
                name,
                session.joiner.join(
                        subscription.shareName(), subscription.filter(), started, delivery::send, session::close));
    }

    private void leave(String name) {
        if (groups.containsKey(name)) {
            groups.remove(name).close();
        }
    }

    /** Delivery pauses from then on, because clients expect SUBACK before the first message. */
    private void register(Collection<Subscription> granted, Runnable then) {
        session.node.feed().change(session, filtersOf(granted), List.of(), positions -> {
            delivery.setRunning(false);
            delivery.subscribe(List.copyOf(granted), positions);
            recount();
            then.run();
        });
    }

    void unsubscribe(int packetId, List<String> names, Consumer<Runnable> done) {
        List<Subscription> existing = names.stream()
                .distinct()
                .map(delivery.subscriptions()::get)
                .filter(Objects::nonNull)
                .toList();
        session.node.feed().change(session, List.of(), filtersOf(existing), positions -> {
            List<Integer> codes = new ArrayList<>();
            for (String name : names) {
                codes.add(delivery.subscriptions().get(name) == null ? Reason.NO_SUBSCRIPTION_EXISTED : 0);
                delivery.unsubscribe(name);
                leave(name);
            }
            recount();
            session.commit(() -> done.accept(() -> session.replies.unsubAck(packetId, codes)));
        });
    }

    void close() {
        recount();
        session.node.feed().leave(session);
        groups.values().forEach(SharedSubscription::close);
        groups = Map.of();
    }

    private static List<TopicFilter> filtersOf(Collection<Subscription> subscriptions) {
        return subscriptions.stream()
                .filter(each -> !each.isShared())
                .map(Subscription::filter)
                .toList();
    }
}
