/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.fleet;

import fleet.Position;
import fleet.Received;
import io.sluice.bench.measure.Histogram;
import io.sluice.bench.ways.WebSocket;
import io.sluice.bench.ways.WebSocketLoop;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Follows all positions over one WebSocket, as the map does, and times each from when its truck was due to send it. */
abstract class Page implements WebSocket.Listener {
    /** The pause between two reads leaves CPU time to the servers. The latencies include it. */
    private static final long PAUSE_NS = 1_000_000;

    private final WebSocketLoop loop = new WebSocketLoop(PAUSE_NS);
    private final CountDownLatch subscribed = new CountDownLatch(1);
    private final Received received = new Received();
    private Histogram ofInterval = new Histogram();
    private Histogram ofRun = new Histogram();
    private volatile String failure;

    Page() throws IOException {}

    /** Connects, and asks for the positions. */
    abstract WebSocket subscribe() throws IOException;

    void open() throws IOException, InterruptedException {
        loop.add(subscribe());
        if (!subscribed.await(1, TimeUnit.MINUTES)) {
            check();
            throw new IOException("the page's subscription has no answer");
        }
    }

    void onSubscribed() {
        subscribed.countDown();
    }

    synchronized void onPosition(Position position) {
        Instant now = Instant.now();
        long micros = Instant.ofEpochMilli(position.ts()).until(now, ChronoUnit.MICROS);
        ofInterval.add(micros);
        ofRun.add(micros);
        received.add(position);
    }

    @Override
    public void lost(WebSocket socket, String why) {
        failure = why;
    }

    void check() {
        loop.check();
        if (failure != null) {
            throw new IllegalStateException("the page has failed: " + failure);
        }
    }

    synchronized long positions() {
        return received.positions();
    }

    /** Returns the latencies since the last call. */
    synchronized Histogram takeInterval() {
        Histogram latencies = ofInterval;
        ofInterval = new Histogram();
        return latencies;
    }

    synchronized void endWarmup() {
        ofRun = new Histogram();
    }

    synchronized Histogram latencies() {
        return ofRun;
    }

    /** Stops reading, and returns what has arrived. */
    Received stop() {
        loop.close();
        return received;
    }
}
