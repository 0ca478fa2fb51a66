/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.simulation;

import io.sluice.actors.replication.ReplicaMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * What is under way between replicas. Any message may be taken next; links may be cut one way.
 *
 * @param <R> the records that come with a message
 */
public final class Network<R> {
    /** More than that is lost. */
    private static final int IN_FLIGHT_MAX = 100;

    /** A message and the records that came with it. */
    public record Envelope<R>(int from, int to, ReplicaMessage message, R records) {}

    private final List<Envelope<R>> inFlight = new ArrayList<>();
    private final boolean[][] cut;
    private boolean healed;

    public Network(int nodes) {
        cut = new boolean[nodes][nodes];
    }

    public void send(Envelope<R> envelope) {
        if (inFlight.size() >= IN_FLIGHT_MAX && !healed) {
            inFlight.remove(0);
        }
        inFlight.add(envelope);
    }

    public boolean isEmpty() {
        return inFlight.isEmpty();
    }

    public int size() {
        return inFlight.size();
    }

    /** Takes any message, most often an old one; but of a hundred, {@code overtaking} times the newest one. */
    public Envelope<R> take(SplittableRandom random, int overtaking) {
        if (overtaking > 0 && random.nextInt(100) < overtaking) {
            return inFlight.remove(inFlight.size() - 1);
        }
        int first = random.nextInt(inFlight.size());
        int index = Math.min(first, random.nextInt(inFlight.size()));
        return inFlight.remove(index);
    }

    public Envelope<R> takeOldest() {
        return inFlight.remove(0);
    }

    public Optional<Envelope<R>> takeFirst(Predicate<Envelope<R>> which) {
        Optional<Envelope<R>> found = inFlight.stream().filter(which).findFirst();
        found.ifPresent(inFlight::remove);
        return found;
    }

    public Envelope<R> peek(SplittableRandom random) {
        return inFlight.get(random.nextInt(inFlight.size()));
    }

    public void cut(int from, int to) {
        cut[from][to] = true;
    }

    public boolean isCut(int from, int to) {
        return cut[from][to];
    }

    /** From now on nothing is lost. */
    public void healForGood() {
        heal();
        healed = true;
    }

    public void heal() {
        for (boolean[] links : cut) {
            java.util.Arrays.fill(links, false);
        }
    }
}
