/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.backup.cut.Cut;
import io.sluice.backup.job.UploadRelay.Request;
import io.sluice.backup.job.UploadRelay.Response;
import io.sluice.backup.job.UploadRelay.Task;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.backup.BackupObjects;
import io.sluice.log.backup.PartitionBackup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Has all nodes upload their partitions of one cut, and collects the results. It blocks the job's thread. */
final class ClusterUpload {
    private static final int TIMEOUT_MS = 10_000;

    /** A lost message must not cost hours of uploads. */
    private static final int TIMEOUTS_MAX = 6;

    private final RequestRelay<Request, Response> relay;
    private final RunningJob job;
    private final long serial;
    private final String keyCheck;

    ClusterUpload(RequestRelay<Request, Response> relay, RunningJob job, long serial, String keyCheck) {
        this.relay = relay;
        this.job = job;
        this.serial = serial;
        this.keyCheck = keyCheck;
    }

    List<PartitionBackup> run(Cut cut, List<PartitionBackup> previous) throws IOException {
        Map<String, PartitionBackup> byFolder =
                previous.stream().collect(Collectors.toMap(PartitionBackup::prefix, partition -> partition));
        List<Uploader> nodes = new ArrayList<>();
        cut.partitionsByNode().forEach((node, partitions) -> nodes.add(new Uploader(node, partitions, byFolder)));
        List<PartitionBackup> done = new ArrayList<>();
        try {
            for (List<Uploader> busy = busy(nodes); !busy.isEmpty(); busy = busy(nodes)) {
                job.await(CompletableFuture.anyOf(
                        busy.stream().map(Uploader::poll).toArray(CompletableFuture[]::new)));
                for (Uploader node : busy) {
                    node.collect(done);
                }
            }
            return done;
        } finally {
            // The sweep after a failure would miss an object that is still being written.
            CompletableFuture.allOf(
                            nodes.stream().map(node -> node.ask(List.of())).toArray(CompletableFuture[]::new))
                    .join();
        }
    }

    private static List<Uploader> busy(List<Uploader> nodes) {
        return nodes.stream().filter(node -> !node.unfinished.isEmpty()).toList();
    }

    /** One node, with at most one request under way. */
    private final class Uploader {
        final int node;
        final Map<String, Task> unfinished = new LinkedHashMap<>();
        CompletableFuture<Response> pending;
        long uploadedBytes;
        int timeouts;

        Uploader(int node, List<TopicPartition> partitions, Map<String, PartitionBackup> previous) {
            this.node = node;
            for (TopicPartition partition : partitions) {
                String folder = BackupObjects.prefix(partition.topicId(), partition.partition());
                unfinished.put(folder, new Task(partition, previous.get(folder)));
            }
        }

        CompletableFuture<Response> poll() {
            if (pending == null) {
                pending = ask(unfinished.values().stream()
                        .limit(UploadRelay.TASKS_MAX)
                        .toList());
            }
            return pending;
        }

        CompletableFuture<Response> ask(List<Task> tasks) {
            return relay.ask(node, new Request(serial, keyCheck, tasks), TIMEOUT_MS);
        }

        void collect(List<PartitionBackup> done) throws IOException {
            Response response = pending.getNow(null);
            if (response == null) {
                return;
            }
            pending = null;
            if (response.timedOut() && ++timeouts < TIMEOUTS_MAX) {
                return;
            } else if (response.error() != null) {
                throw new IOException("node " + node + ": " + response.error());
            }
            timeouts = 0;
            response.done().forEach(partition -> unfinished.remove(partition.prefix()));
            done.addAll(response.done());
            job.advance(response.done().size(), response.uploadedBytes() - uploadedBytes);
            uploadedBytes = response.uploadedBytes();
            if (unfinished.isEmpty() && response.shortened() > 0) {
                job.warn("the oldest records of " + response.shortened()
                        + " tiered partitions were deleted during the backup, and are not in it. The log of node "
                        + node + " has their offsets");
            }
        }
    }
}
