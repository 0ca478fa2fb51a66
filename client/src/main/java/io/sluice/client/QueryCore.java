/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A SQL query without clock and network. As in {@link SubscriptionCore}, credit never exceeds demand, so no row waits
 * here. After a lost connection a live query resumes its run, and a lookup starts again only if it has delivered
 * nothing. Not thread-safe.
 */
final class QueryCore implements PublisherCore {
    private static final String ID = SubscriptionCore.ID;

    /** Like {@link SubscriptionOutput}, for rows. */
    interface Output extends ConnectionOutput {
        boolean next(Row row);

        void complete();

        void fail(Throwable error);
    }

    private enum State {
        WAITING,
        CONNECTING,
        STARTING,
        RUNNING,
        OVER
    }

    private final Map<String, Object> request;
    private final SubscriptionCore.Window window;
    private final ConnectionPlan plan;
    private final Output out;
    private State state = State.WAITING;
    private List<Row.Column> columns;

    /** Null for a lookup, and until the node has answered. */
    private String run;

    private long position;
    private long delivered;
    private int refusals;
    private long demand;
    private long grantedRows;
    private long grantedBytes;

    QueryCore(Map<String, Object> request, SubscriptionCore.Window window, ConnectionPlan plan, Output out) {
        this.request = request;
        this.window = window;
        this.plan = plan;
        this.out = out;
    }

    @Override
    public void start() {
        onRetryDue();
    }

    @Override
    public boolean isOver() {
        return state == State.OVER;
    }

    @Override
    public void onRequest(long n) {
        demand = demand + n < 0 ? Long.MAX_VALUE : demand + n;
        grant();
    }

    @Override
    public void onCancel() {
        state = State.OVER;
        out.disconnect();
    }

    @Override
    public void onRetryDue() {
        if (state == State.WAITING) {
            state = State.CONNECTING;
            out.connect(plan.current());
        }
    }

    @Override
    public void onOpened() {
        state = State.STARTING;
        grantedRows = Math.min(demand, window.records());
        grantedBytes = window.bytes();
        Map<String, Object> fields = new LinkedHashMap<>(request);
        fields.put("credit", Map.of("records", grantedRows, "bytes", grantedBytes));
        if (run != null) {
            fields.putAll(Map.of("run", run, "position", position, "delivered", delivered));
        }
        out.send(new ClientFrame.Query(ID, fields));
    }

    @Override
    public void onLost(String reason) {
        retry(SluiceException.CONNECTION_LOST, reason, plan.failed());
    }

    @Override
    public void onRefused(String code, String message) {
        fail(new SluiceException(code, message));
    }

    private void retry(String code, String reason, OptionalLong wait) {
        if (run == null && delivered > 0) {
            onRefused(code, "a lookup can't be resumed, so run it again: " + reason);
        } else if (wait.isEmpty()) {
            onRefused(code, reason);
        } else {
            out.disconnect();
            state = State.WAITING;
            out.retryAfter(wait.getAsLong());
        }
    }

    @Override
    public void onFrame(ServerFrame frame) {
        if (frame instanceof ServerFrame.Rows rows && state == State.RUNNING) {
            onRows(rows);
        } else if (frame instanceof ServerFrame.Columns started && state == State.STARTING) {
            state = State.RUNNING;
            columns = started.columns();
            run = started.run();
            position = started.position();
            refusals = 0;
            plan.succeeded();
            grant();
        } else if (frame instanceof ServerFrame.End) {
            onCancel();
            out.complete();
        } else if (frame instanceof ServerFrame.Error error) {
            onError(error);
        } else if (frame instanceof ServerFrame.Bye bye && bye.reconnect()) {
            retry(SluiceException.CONNECTION_LOST, bye.reason(), plan.sentTo(NodeAddress.valid(bye.to())));
        } else if (frame instanceof ServerFrame.Bye bye) {
            onRefused(SluiceException.BYE, bye.reason());
        } else if (!(frame instanceof ServerFrame.Progress)) {
            onRefused(SluiceException.PROTOCOL_ERROR, "the node sent a frame that does not belong to a query here");
        }
    }

    private void onError(ServerFrame.Error error) {
        // Only one node has the run, and it may be another one of the plan.
        if (error.code().equals(SluiceException.RUN_GONE) && state == State.STARTING && ++refusals < plan.size()) {
            retry(error.code(), error.message(), plan.failed());
        } else {
            onRefused(error.code(), error.message());
        }
    }

    private void onRows(ServerFrame.Rows frame) {
        if (frame.rows().size() > grantedRows) {
            onRefused(
                    SluiceException.PROTOCOL_ERROR,
                    "the node sent " + frame.rows().size() + " rows, but only " + grantedRows + " were requested");
            return;
        }
        grantedRows -= frame.rows().size();
        grantedBytes -= frame.bytes();
        position = frame.position();
        for (ServerFrame.RowValues row : frame.rows()) {
            if (!out.next(new Row(columns, row.values(), row.key(), row.deleted()))) {
                return;
            }
            delivered++;
            demand -= demand == Long.MAX_VALUE ? 0 : 1;
        }
        grant();
    }

    /** Credit is given back in halves of the window. A query that could not start would refuse it. */
    private void grant() {
        long target = Math.min(demand, window.records());
        boolean low = (target > grantedRows && grantedRows * 2 <= target) || grantedBytes * 2 <= window.bytes();
        if (state == State.RUNNING && low) {
            out.send(new ClientFrame.Credit(ID, target - grantedRows, window.bytes() - grantedBytes));
            grantedRows = target;
            grantedBytes = window.bytes();
        }
    }

    @Override
    public void fail(Throwable error) {
        if (state != State.OVER) {
            onCancel();
            out.fail(error);
        }
    }
}
