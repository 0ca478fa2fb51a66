/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.simulation;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.core.Acquisition;
import io.sluice.actors.share.core.DeliveryWindow;
import io.sluice.actors.share.core.Demand;
import io.sluice.actors.share.core.Progress;
import io.sluice.actors.share.core.StateRange;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.actors.share.state.StateResponse;
import io.sluice.actors.simulation.Violation;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;

/** A share partition at one leader: a real window in a simulated shell, with its consumers. */
final class Leader {
    private static final int BATCH = 4;

    /** Two members, each with an old and a new session. */
    private static final int SESSIONS = 4;

    private record Held(int session, long offset, int count, long untilMs) {}

    private final Simulation world;
    private final int epoch;
    private final List<Held> held = new ArrayList<>();

    /** The counts of the deliveries that were taken back. */
    private final Map<Long, Integer> unsent = new HashMap<>();

    private DeliveryWindow window;
    private Oracle oracle;
    private long incarnation;

    /** Only the response to the latest request counts. */
    private int request;

    private boolean stopped;

    Leader(Simulation world, int epoch) {
        this.world = world;
        this.epoch = epoch;
        send();
    }

    boolean isStopped() {
        return stopped;
    }

    void stop() {
        stopped = true;
    }

    /** The request in progress, if there is one, has timed out. */
    void timeOut() {
        if (window != null && window.writes().current() != null && world.mistake == Mistake.UNCONFIRMED_WRITE) {
            request++;
            window.writes().committed();
        } else if (window == null || window.writes().current() != null) {
            send();
        }
    }

    /** Lets a consumer or the writer of dead letters do one thing. */
    void step() {
        if (window == null) {
            return;
        }
        window.advance(world.nowMs, 0);
        int session = world.random.nextInt(SESSIONS);
        switch (world.random.nextInt(10)) {
            case 0, 1, 2 -> acquire(session);
            case 3 -> end(session, world.random.nextBoolean() ? acquire(session) : List.of());
            case 4 -> writeDeadLetters();
            default -> acknowledge();
        }
        if (window.writes().begin()) {
            send();
        }
    }

    private UUID owner(int session) {
        return new UUID(0, world.mistake == Mistake.RELEASE_BY_MEMBER ? session / 2 : session);
    }

    /** @param lost were acquired for the session, but never reach it */
    private void end(int session, List<AcquiredRange> lost) {
        world.note("epoch " + epoch + ": session " + session + " ends before it receives " + lost);
        lost.forEach(range -> LongStream.rangeClosed(range.first(), range.last())
                .forEach(offset -> unsent.put(offset, range.deliveryCount())));
        List<Held> received = held.stream()
                .filter(each ->
                        each.session() == session && each.untilMs() > world.nowMs && !unsent.containsKey(each.offset()))
                .toList();
        held.removeIf(each -> each.session() == session);
        if (world.mistake != Mistake.COUNTED_UNSENT) {
            window.undo(owner(session), lost);
        }
        if (world.mistake == Mistake.UNCOUNTED_END) {
            received.forEach(each -> window.undo(
                    owner(session), List.of(new AcquiredRange(each.offset(), each.offset(), each.count()))));
        }
        window.release(owner(session), false);
        long endedMs = world.nowMs;
        window.writes().whenCommitted(world.nowMs, error -> {
            if (error == ErrorCode.NONE) {
                // The last attempt of a record counts only if it was alone.
                received.stream()
                        .filter(each -> each.count() < Simulation.CONFIG.deliveryLimit())
                        .forEach(each -> oracle.confirmed(
                                epoch,
                                each.offset(),
                                each.count(),
                                Acknowledgement.Type.RELEASE,
                                endedMs + backoffMs(each)));
            }
        });
    }

    private List<AcquiredRange> acquire(int session) {
        int lockMs = Simulation.CONFIG.lockMs();
        Demand demand = new Demand(
                owner(session),
                1 + world.random.nextInt(3),
                0,
                true,
                world.random.nextBoolean(),
                lockMs,
                0,
                world.random.nextBoolean());
        Acquisition acquisition = new Acquisition(window, demand);
        while (acquisition.next() < Simulation.RECORDS) {
            long base = acquisition.next() / BATCH * BATCH;
            acquisition.take(base, base + BATCH - 1);
        }
        List<AcquiredRange> ranges = acquisition.finish(world.nowMs);
        for (AcquiredRange range : ranges) {
            world.note("epoch " + epoch + ": session " + session + " gets " + range);
            LongStream.rangeClosed(range.first(), range.last()).forEach(offset -> {
                Violation.unless(
                        held.stream().noneMatch(each -> each.offset() == offset && each.untilMs() > world.nowMs),
                        "offset %d has two owners",
                        offset);
                Integer undone = unsent.remove(offset);
                Violation.unless(
                        undone == null || undone == range.deliveryCount(),
                        "a delivery of offset %d was never sent, and has counted",
                        offset);
                oracle.delivered(epoch, offset, range.deliveryCount(), world.nowMs);
                held.removeIf(
                        each -> each.offset() == offset && owner(each.session()).equals(demand.owner()));
                held.add(new Held(session, offset, range.deliveryCount(), world.nowMs + lockMs));
            });
        }
        return ranges;
    }

    private void acknowledge() {
        if (held.isEmpty()) {
            return;
        }
        Held one = held.remove(world.random.nextInt(held.size()));
        Acknowledgement.Type type = world.random.nextBoolean()
                ? Acknowledgement.Type.ACCEPT
                : Acknowledgement.Type.of((byte) (2 + world.random.nextInt(3)));
        if (one.untilMs() > world.nowMs && type == Acknowledgement.Type.ACCEPT) {
            oracle.handled(one.offset());
        } else if (one.untilMs() > world.nowMs && type == Acknowledgement.Type.RENEW) {
            held.add(new Held(one.session(), one.offset(), one.count(), world.nowMs + Simulation.CONFIG.lockMs()));
        }
        boolean chosen = type == Acknowledgement.Type.RELEASE && world.random.nextBoolean();
        long delayMs = chosen ? 200L * world.random.nextInt(5) : Acknowledgement.GROUP_BACKOFF;
        long dueMs = world.nowMs + (chosen ? delayMs : backoffMs(one));
        window.acknowledge(
                owner(one.session()),
                List.of(new Acknowledgement(one.offset(), one.offset(), type, delayMs)),
                world.nowMs,
                done -> {
                    world.note("epoch " + epoch + ": " + type + " " + one.offset() + ": " + done.error());
                    if (done.error() == ErrorCode.NONE && type != Acknowledgement.Type.RENEW) {
                        oracle.confirmed(epoch, one.offset(), one.count(), type, dueMs);
                    }
                });
    }

    private static long backoffMs(Held failed) {
        return List.of(40, 80, 100, 100).get(failed.count() - 1);
    }

    private void writeDeadLetters() {
        List<AcquiredRange> letters = window.deadLetters();
        long before = world.random.nextInt(2 * Simulation.RECORDS);
        letters.forEach(range -> LongStream.range(range.first(), Math.min(before, range.last() + 1))
                .forEach(oracle::handled));
        window.archive(letters, before);
    }

    private void send() {
        int number = ++request;
        int sentEpoch = world.mistake == Mistake.NO_LEADER_EPOCH ? 0 : epoch;
        StateRequest sent = window == null
                ? new StateRequest.Read(Simulation.KEY, sentEpoch, 0, 0)
                : new StateRequest.Write(
                        Simulation.KEY, sentEpoch, incarnation, window.writes().current());
        world.ask(sent, (response, life) -> {
            if (!stopped && number == request) {
                request++;
                receive(response, life);
            }
        });
    }

    private void receive(StateResponse response, Oracle life) {
        if (response.isFenced()) {
            stop();
        } else if (response.error() != ErrorCode.NONE) {
            send();
        } else if (window != null) {
            window.writes().committed();
        } else {
            Progress progress = new Progress();
            List<StateRange> ranges = new ArrayList<>(response.ranges());
            if (world.mistake == Mistake.FORGOTTEN_DELAY) {
                ranges.replaceAll(
                        each -> new StateRange(each.first(), each.last(), each.state(), each.deliveryCount()));
            }
            progress.merge(response.summary().startOffset(), ranges);
            window = new DeliveryWindow(
                    progress, Simulation.CONFIG, Simulation.RECORDS / 2, new ShareMetrics(), () -> world.nowMs);
            incarnation = response.incarnation();
            oracle = life;
        }
    }
}
