/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.security.access.Access;
import io.sluice.testing.Patience;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Stands for a connection. It polls only as the contract allows, so a missing signal leaves it without messages. */
final class TestMember implements AutoCloseable {
    final CompletableFuture<Reason> started = new CompletableFuture<>();
    final CompletableFuture<Reason> failed = new CompletableFuture<>();
    private final List<SharedSubscription.Lease> leases = new CopyOnWriteArrayList<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private SharedSubscription subscription;
    private int credit;
    private boolean accepts;

    TestMember(SharedSubscriptions all, Access access, String name, String filter) {
        run(() -> subscription = all.joiner(access, "client", thread, partition -> 0)
                .join(name, new TopicFilter(filter), started::complete, this::drain, failed::complete));
    }

    /** Takes that many further messages, and gives no result. */
    TestMember ask(int messages) {
        run(() -> {
            credit += messages;
            drain();
        });
        return this;
    }

    TestMember acceptAll() {
        run(() -> accepts = true);
        return ask(Integer.MAX_VALUE / 2);
    }

    private void drain() {
        for (SharedSubscription.Lease lease; credit > 0 && (lease = subscription.poll()) != null; credit--) {
            if (accepts) {
                lease.accept();
            }
            leases.add(lease);
        }
    }

    void settle(int index, Consumer<SharedSubscription.Lease> result) {
        run(() -> result.accept(leases.get(index)));
    }

    List<String> payloads() {
        return leases.stream()
                .map(lease -> new String(lease.message().message().payload(), UTF_8))
                .toList();
    }

    List<String> awaitMessages(int count) {
        return await().until(this::payloads, payloads -> payloads.size() >= count);
    }

    private void run(Runnable task) {
        Patience.resultOf(CompletableFuture.runAsync(task, thread));
    }

    @Override
    public void close() {
        if (!thread.isShutdown()) {
            run(subscription::close);
            thread.shutdown();
        }
    }
}
