/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.transaction.simulation;

import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.coordinator.GatedGroupShard;
import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.simulation.Violation;
import io.sluice.actors.transaction.TransactionFilter;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.log.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Checks that an idle shard has the state that its whole log describes, however often it was compacted and loaded. */
final class ShardChecks {
    private ShardChecks() {}

    static void check(World world, Cluster cluster) {
        if (cluster.offsets.current().isIdle()) {
            checkOffsets(cluster.offsets.current(), cluster.offsets.log().history());
            world.count(Occurrence.OFFSETS_CHECKED);
        }
        for (var partition : cluster.states) {
            if (partition.current().isIdle()) {
                partition
                        .current()
                        .ask(
                                (shard, nowMs) -> checkTransactions(
                                        shard.list(TransactionFilter.ALL, nowMs),
                                        partition.log().history()),
                                ShardChecks::refused);
                world.count(Occurrence.STATE_CHECKED);
            }
        }
    }

    private static void checkTransactions(List<TransactionResponse.ListedTransaction> listed, History history) {
        Set<TransactionResponse.ListedTransaction> stored = history.newest().values().stream()
                .map(Oracle::stateIn)
                .filter(event -> event.transaction() != null)
                .map(event -> new TransactionResponse.ListedTransaction(
                        event.transactionalId(),
                        event.transaction().identity().producerId(),
                        event.transaction().state()))
                .collect(Collectors.toSet());
        Violation.unless(
                stored.equals(Set.copyOf(listed)), "the coordinator has %s, but its log has %s", listed, stored);
    }

    private static void checkOffsets(Coordinator<GroupEvent, GatedGroupShard> coordinator, History history) {
        Map<GroupRequest.PartitionKey, Long> stored = new HashMap<>();
        history.newest().values().stream()
                .map(Oracle::offsetIn)
                .forEach(event -> stored.put(event.partition(), event.offset().offset()));
        fetch(coordinator, false, response -> {
            Map<GroupRequest.PartitionKey, Long> fetched = new HashMap<>();
            response.offsets().forEach((key, offset) -> fetched.put(key, offset.offset()));
            Violation.unless(stored.equals(fetched), "the group has %s, but its log has %s", fetched, stored);
        });

        Set<GroupRequest.PartitionKey> pending = history.undecided().values().stream()
                .flatMap(List::stream)
                .filter(record -> !history.isSuperseded(record))
                .map(record -> Oracle.offsetIn(record).partition())
                .collect(Collectors.toSet());
        fetch(
                coordinator,
                true,
                response -> Violation.unless(
                        pending.equals(response.unstable()),
                        "%s are unstable, but %s are pending in the log",
                        response.unstable(),
                        pending));
    }

    private static void fetch(
            Coordinator<GroupEvent, GatedGroupShard> coordinator,
            boolean stable,
            Consumer<GroupResponse.FetchedOffsets> check) {
        // The response may wait for proof of leadership, and fails if that is lost meanwhile.
        Consumer<GroupResponse.FetchedOffsets> reply = response -> {
            if (response.error() == ErrorCode.NONE) {
                check.accept(response);
            }
        };
        coordinator.ask(
                (shard, nowMs) -> shard.handle(
                        new GroupRequest.FetchOffsets(SimulatedProducer.GROUP, null, stable), reply, nowMs),
                ShardChecks::refused);
    }

    private static void refused(ErrorCode error) {
        throw new Violation("an idle coordinator answers " + error);
    }
}
