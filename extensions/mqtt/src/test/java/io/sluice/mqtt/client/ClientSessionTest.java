/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.subscription.engine.SubscriptionEngine;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.Feed;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.route.Rights;
import io.sluice.mqtt.session.Client;
import io.sluice.mqtt.session.Owner;
import io.sluice.mqtt.session.SessionRequest;
import io.sluice.mqtt.session.SessionResponse;
import io.sluice.mqtt.share.SharedSubscription;
import io.sluice.mqtt.state.Receipts;
import io.sluice.mqtt.state.Resumption;
import io.sluice.mqtt.state.SessionState;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Orders of events that the simulation does not produce. Each session resumes one shared subscription. */
class ClientSessionTest {
    private static final SubscriptionRequest SHARED = new SubscriptionRequest("$share/g/a", 1, false, false, 0, 0);

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Member> members = new ArrayList<>();

    /** The arguments of the latest call of each method of the socket. */
    private final Map<String, List<Object>> replies = new HashMap<>();

    private CompletableFuture<SessionResponse> saved = CompletableFuture.completedFuture(SessionResponse.Done.INSTANCE);
    private Runnable atConnAck = () -> {};
    private ClientSession session;

    @Test
    void aSubscribeThatWasSentBeforeConnAckLeavesNoMemberBehind() {
        atConnAck = () -> session.onSubscribe(1, List.of(SHARED));
        connect();
        startMembers(Reason.SUCCESS);

        session.onClosed();

        assertThat(replies.get("subAck")).containsExactly(1, List.of(1));
        assertThat(members).isEmpty();
    }

    @Test
    void aSubscribeIsRefusedIfTheResumedSessionCannotJoinItsGroup() {
        connect();
        session.onSubscribe(1, List.of(SHARED));

        startMembers(Reason.of(Reason.NOT_AUTHORIZED));

        assertThat(replies.get("subAck")).containsExactly(1, List.of(Reason.NOT_AUTHORIZED));
    }

    @Test
    void aClientIsNotReadWhileManyOfItsPacketsWaitForASave() {
        connect();
        saved = new CompletableFuture<>();

        for (int packetId = 1; packetId <= 3_000; packetId++) {
            session.onPubRel(packetId);
            runTasks();
        }

        assertThat(replies).containsEntry("setBusy", List.of(true));
        saved.complete(SessionResponse.Done.INSTANCE);
        runTasks();
        assertThat(replies).containsEntry("setBusy", List.of(false));
        assertThat(replies.get("pubComp")).startsWith(3_000);
    }

    private void connect() {
        var state = new SessionState(List.of(SHARED.toSubscription(false)), Map.of(), List.of(), Receipts.NONE);
        SessionResponse accepted = new SessionResponse.Accepted(true, new Resumption(state, Map.of()));
        NodeParts node = new NodeParts(
                stub(Feed.class, this::onFeed),
                null,
                request ->
                        request instanceof SessionRequest.Connect ? CompletableFuture.completedFuture(accepted) : saved,
                new MqttLimits(100, 100, 10_000, 1 << 20, 64, 100, 3_600, 0, 0, 0),
                new MqttMetrics((partition, records) -> {}),
                SubscriptionEngine.ofNothing().memory(),
                tasks::add,
                () -> Instant.EPOCH,
                () -> new UUID(0, 1));
        Owner owner = new Owner(new Owner.NodeProcess(1, 1), 1);
        session = new ClientSession(
                node,
                stub(Replies.class, this::onReply),
                stub(Rights.class, (method, arguments) -> true),
                this::join,
                new SessionRequest.Connect("c", owner, new Client(null, 5), false, 60, null),
                10);
        runTasks();
    }

    @SuppressWarnings("unchecked")
    private Object onFeed(String method, Object[] arguments) {
        if (method.equals("change")) {
            tasks.add(() -> ((Consumer<Map<PartitionId, Long>>) arguments[3]).accept(Map.of()));
        }
        return null;
    }

    private Object onReply(String method, Object[] arguments) {
        replies.put(method, arguments == null ? List.of() : Arrays.asList(arguments));
        if (method.equals("connAck")) {
            atConnAck.run();
        }
        return method.equals("takes") ? true : null;
    }

    private SharedSubscription join(
            String name, TopicFilter filter, Consumer<Reason> started, Runnable available, Consumer<Reason> failed) {
        Member member = new Member(started);
        members.add(member);
        return member;
    }

    private void startMembers(Reason result) {
        runTasks();
        List.copyOf(members).forEach(member -> member.started.accept(result));
        runTasks();
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private static <T> T stub(Class<T> type, BiFunction<String, Object[], Object> calls) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> calls.apply(method.getName(), arguments)));
    }

    private final class Member implements SharedSubscription {
        final Consumer<Reason> started;

        Member(Consumer<Reason> started) {
            this.started = started;
        }

        @Override
        public Lease poll() {
            return null;
        }

        @Override
        public void close() {
            members.remove(this);
        }
    }
}
