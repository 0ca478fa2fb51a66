/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.ways;

/** One subscriber of a topic of {@link Numbered} values in one partition: it holds that each is the next. */
abstract class Subscriber implements WebSocket.Listener {
    private final Tally tally;
    private final int step;
    private long next;

    /** It expects the number {@code first}, and then numbers that are {@code step} apart. */
    Subscriber(Tally tally, long first, int step) {
        this.tally = tally;
        this.next = first;
        this.step = step;
    }

    final Tally tally() {
        return tally;
    }

    /** @param at where the value begins */
    final void record(byte[] bytes, int at, long now) {
        long number = Numbered.read(bytes, at);
        if (number != next) {
            tally.wrong.increment();
        }
        next = number + step;
        tally.arrived(number, now);
    }

    @Override
    public void lost(WebSocket socket, String why) {
        tally.failed("a connection was lost: " + why);
    }
}
