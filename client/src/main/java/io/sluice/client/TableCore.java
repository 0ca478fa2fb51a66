/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.net.URI;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;

/**
 * A table without clock and network. Its subscription reads whatever the demand, and only the newest map waits for the
 * subscriber. Not thread-safe.
 */
final class TableCore implements PublisherCore {
    /** Like {@link SubscriptionOutput}, for maps. */
    interface Output extends ConnectionOutput {
        boolean next(Map<String, Record> rows);

        void complete();

        void fail(Throwable error);

        SubscriptionListener listener();

        /** Runs the task after the frames that have arrived already. */
        void later(Runnable task);
    }

    private final Output out;
    private final SubscriptionCore subscription;
    private final TableRows rows;

    /** Null if the subscriber has the newest whole map. */
    private Map<String, Record> unpublished;

    private boolean changed = true;
    private long demand;
    private long remaining;

    TableCore(Subscribe what, SubscriptionCore.Window window, ConnectionPlan plan, DoubleSupplier random, Output out) {
        Set<Subscribe.Field> fields = EnumSet.of(Subscribe.Field.KEY, Subscribe.Field.TIMESTAMP);
        fields.addAll(what.fields());
        Subscribe changes = what.from(StartFrom.snapshot())
                .fields(fields.toArray(Subscribe.Field[]::new))
                .limit(what.limit() == 0 ? 0 : Long.MAX_VALUE);
        this.out = out;
        this.remaining = what.limit();
        this.subscription = new SubscriptionCore(changes, window, plan, new Changes());
        this.rows = new TableRows(random, subscription::onWarning);
    }

    @Override
    public void start() {
        subscription.onRequest(Long.MAX_VALUE);
        subscription.start();
    }

    @Override
    public void onRequest(long n) {
        demand = demand + n < 0 ? Long.MAX_VALUE : demand + n;
        if (unpublished != null) {
            out.later(this::publish);
        }
    }

    @Override
    public void onFrame(ServerFrame frame) {
        subscription.onFrame(frame);
        if (changed && subscription.hasWholeSnapshot()) {
            if (unpublished == null) {
                out.later(this::publish);
            }
            unpublished = rows.current();
            changed = false;
        }
    }

    private void publish() {
        if (unpublished == null || demand == 0 || isOver() || !out.next(unpublished)) {
            return;
        }
        unpublished = null;
        demand--;
        if (--remaining == 0) {
            subscription.onCancel();
            out.complete();
        }
    }

    @Override
    public boolean isOver() {
        return subscription.isOver();
    }

    @Override
    public void onCancel() {
        subscription.onCancel();
    }

    @Override
    public void fail(Throwable error) {
        subscription.fail(error);
    }

    @Override
    public void onOpened() {
        subscription.onOpened();
    }

    @Override
    public void onLost(String reason) {
        subscription.onLost(reason);
    }

    @Override
    public void onRefused(String code, String message) {
        subscription.onRefused(code, message);
    }

    @Override
    public void onWarning(SluiceException warning) {
        subscription.onWarning(warning);
    }

    @Override
    public void onRetryDue() {
        subscription.onRetryDue();
    }

    private final class Changes implements SubscriptionOutput {
        @Override
        public boolean next(Record record) {
            rows.apply(record);
            changed = true;
            return true;
        }

        @Override
        public SubscriptionListener listener() {
            return out.listener();
        }

        @Override
        public void complete() {
            out.complete();
        }

        @Override
        public void fail(Throwable error) {
            out.fail(error);
        }

        @Override
        public void connect(URI node) {
            out.connect(node);
        }

        @Override
        public void send(ClientFrame frame) {
            out.send(frame);
        }

        @Override
        public void disconnect() {
            out.disconnect();
        }

        @Override
        public void retryAfter(long ms) {
            out.retryAfter(ms);
        }
    }
}
