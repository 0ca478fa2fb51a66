/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.coordinator;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Behaviors;
import io.sluice.actors.dispatch.PartitionCaller;
import io.sluice.actors.partition.LeaderService;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.log.ErrorCode;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The coordinators of one kind on this node: one for each partition of their topic that is led here. Any thread may call them, and no call blocks.
 */
public final class Coordinators<E, S extends Shard<E>> implements LeaderService {
    private final CoordinatorKind<E, S> kind;
    private final InstantSource clock;
    private final Map<Integer, CoordinatorInbox<S>> inboxes = new ConcurrentHashMap<>();

    public Coordinators(CoordinatorKind<E, S> kind, InstantSource clock) {
        this.kind = kind;
        this.clock = clock;
    }

    @Override
    public Optional<Behavior<Void>> at(PartitionHandle leader) {
        if (!leader.partition().topic().equals(kind.topic())) {
            return Optional.empty();
        }
        int partition = leader.partition().partition();
        return Optional.of(Behaviors.setup(context -> {
            AtomicReference<CoordinatorInbox<S>> registered = new AtomicReference<>();
            Behavior<LogCoordinator.Command<S>> coordinator = LogCoordinator.create(kind, leader, clock, inbox -> {
                registered.set(inbox);
                // The coordinator of an earlier epoch may start after its successor, and must not replace it.
                inboxes.compute(partition, (same, current) -> leader.isClosed() ? current : inbox);
            });
            // If the coordinator fails, so does this service, and the partition starts another.
            context.watch(context.spawn(coordinator, kind.subject(), kind.dispatcher()));
            return Behaviors.<Void>receive((ctx, message) -> Behaviors.same(), (ctx, signal) -> {
                if (signal instanceof PostStop && registered.get() != null) {
                    inboxes.remove(partition, registered.get());
                }
                return signal instanceof Terminated ? Behaviors.unhandled() : Behaviors.same();
            });
        }));
    }

    /**
     * Passes a request to the shard of a partition. Exactly one of the two functions is called.
     *
     * @param refuse receives {@code NOT_COORDINATOR}, {@code COORDINATOR_LOAD_IN_PROGRESS} or {@code COORDINATOR_NOT_AVAILABLE}
     */
    public void ask(int partition, ShardInput<S> request, Consumer<ErrorCode> refuse) {
        CoordinatorInbox<S> inbox = inboxes.get(partition);
        if (inbox == null) {
            refuse.accept(ErrorCode.NOT_COORDINATOR);
        } else {
            PartitionCaller.send(true, () -> inbox.ask(new LogCoordinator.Question<>(request, refuse)));
        }
    }

    /**
     * Collects a list from all shards. If one of them refuses, the reply is its error and an empty list, because a partial list would look complete.
     *
     * @param query receives a shard and the time
     */
    public <T> void askAll(BiFunction<S, Long, List<T>> query, BiConsumer<ErrorCode, List<T>> reply) {
        List<CoordinatorInbox<S>> asked = List.copyOf(inboxes.values());
        if (asked.isEmpty()) {
            reply.accept(ErrorCode.NONE, List.of());
            return;
        }
        Gathering<T> gathering = new Gathering<>(asked.size(), reply);
        for (CoordinatorInbox<S> inbox : asked) {
            inbox.ask(new LogCoordinator.Question<>(
                    (shard, nowMs) -> gathering.add(ErrorCode.NONE, query.apply(shard, nowMs)),
                    error -> gathering.add(error, List.of())));
        }
    }

    /** Calls the shard of a partition, if it is loaded here. */
    public void tell(int partition, ShardInput<S> input) {
        CoordinatorInbox<S> inbox = inboxes.get(partition);
        if (inbox != null) {
            inbox.tell(new LogCoordinator.Notice<>(input, false));
        }
    }

    /** Calls every shard. One that is loading is called afterwards, so this is for rare events only. */
    public void tellAll(ShardInput<S> input) {
        inboxes.values().forEach(inbox -> inbox.tell(new LogCoordinator.Notice<>(input, true)));
    }

    private static final class Gathering<T> {
        private final List<T> all = new ArrayList<>();
        private final BiConsumer<ErrorCode, List<T>> reply;
        private int missing;
        private ErrorCode error = ErrorCode.NONE;

        Gathering(int missing, BiConsumer<ErrorCode, List<T>> reply) {
            this.missing = missing;
            this.reply = reply;
        }

        void add(ErrorCode outcome, List<T> part) {
            synchronized (this) {
                if (outcome != ErrorCode.NONE) {
                    error = outcome;
                }
                all.addAll(part);
                if (--missing > 0) {
                    return;
                }
            }
            reply.accept(error, error == ErrorCode.NONE ? List.copyOf(all) : List.of());
        }
    }
}
