/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.process;

import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;

/**
 * Shares the connections to the process among users. A request can take minutes, so one user must not get them all, and
 * some stay free for the node, which renews live runs. Thread-safe.
 */
final class Turns {
    static final String SETTING = "sluice.sql.requests.per.user.max";

    /** Of the 64 connections that the proxy has. */
    static final int RUNNING_MAX = 60;

    static final int WAITING_PER_USER_MAX = 1024;

    private static final class User {
        final Queue<Turn> waiting = new ArrayDeque<>();
        int running;
    }

    /** The place of one request. */
    final class Turn {
        private final String name;
        private final CompletableFuture<Void> begun = new CompletableFuture<>();
        private boolean runs;

        private Turn(String name) {
            this.name = name;
        }

        /** Fails if too many wait, and never completes if the turn ends before. */
        CompletableFuture<Void> begun() {
            return begun;
        }

        /** Any number of calls, also while it waits. */
        void end() {
            leave(this);
        }
    }

    private final int perUser;
    private final Executor executor;
    private final LongAdder refused;
    private final Map<String, User> users = new LinkedHashMap<>();
    private int running;

    /** @param executor begins the requests that have waited, so that no stack grows with the queue */
    Turns(int perUser, Executor executor, LongAdder refused) {
        this.perUser = perUser;
        this.executor = executor;
        this.refused = refused;
    }

    synchronized Turn take(String name) {
        User user = users.computeIfAbsent(name, any -> new User());
        Turn turn = new Turn(name);
        if (running < RUNNING_MAX && user.running < perUser) {
            run(user, turn);
            turn.begun.complete(null);
        } else if (user.waiting.size() < WAITING_PER_USER_MAX) {
            user.waiting.add(turn);
        } else {
            refused.increment();
            String reason = WAITING_PER_USER_MAX + " requests of " + name + " are waiting, because at most " + perUser
                    + " run at once (" + SETTING + "): retry later.";
            turn.begun.completeExceptionally(
                    Problem.of(ProblemKind.SQL_LIMIT, reason).asException());
        }
        return turn;
    }

    private void run(User user, Turn turn) {
        turn.runs = true;
        user.running++;
        running++;
    }

    private synchronized void leave(Turn turn) {
        User user = users.get(turn.name);
        if (turn.runs) {
            turn.runs = false;
            user.running--;
            running--;
            // Among equals, the others come first.
            users.put(turn.name, users.remove(turn.name));
            neediest().ifPresent(next -> {
                Turn first = next.waiting.remove();
                run(next, first);
                executor.execute(() -> first.begun.complete(null));
            });
        } else if (user != null) {
            user.waiting.remove(turn);
        }
        if (user != null && user.running == 0 && user.waiting.isEmpty()) {
            users.remove(turn.name);
        }
    }

    private Optional<User> neediest() {
        return users.values().stream()
                .filter(user -> !user.waiting.isEmpty() && user.running < perUser)
                .min(Comparator.comparingInt(user -> user.running));
    }

    /** Whether more than so many requests run, or some wait. */
    synchronized boolean isCrowded(int places) {
        return running > places || waiting() > 0;
    }

    synchronized int waiting() {
        return users.values().stream().mapToInt(user -> user.waiting.size()).sum();
    }
}
