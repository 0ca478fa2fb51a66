/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.backup.catalog.BackupManifest;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.log.ErrorCode;
import io.sluice.log.backup.PartitionBackup;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.util.List;
import java.util.function.Consumer;

/**
 * Lets the coordinator of a backup poll the uploads of each node. A request names some unfinished partitions, and may be
 * repeated: the node starts those that are new to it, and answers with those that are done.
 */
record UploadRelay(LocalUploads uploads) implements RelayedService<UploadRelay.Request, UploadRelay.Response> {
    /** So many fit into a message, also with the longest names. */
    static final int TASKS_MAX = 256;

    /** @param previous null if nothing can be reused */
    record Task(TopicPartition partition, PartitionBackup previous) {}

    /**
     * @param keyCheck equal on nodes with the same key
     * @param tasks none to end the uploads; the answer comes when they have ended
     */
    record Request(long serial, String keyCheck, List<Task> tasks) {}

    /**
     * @param uploadedBytes by this node for the whole backup
     * @param shortened how many of its partitions have lost tiered records between the cut and their copy
     * @param error null if all is well
     * @param timedOut whether the error is only that no answer has come
     */
    record Response(List<PartitionBackup> done, long uploadedBytes, int shortened, String error, boolean timedOut) {
        static Response failed(String error) {
            return new Response(List.of(), 0, 0, error, false);
        }
    }

    @Override
    public void submit(Request request, Consumer<Response> reply) {
        var unused = uploads.serve(request).thenAccept(reply);
    }

    @Override
    public Response failed(Request request, ErrorCode error) {
        return switch (error) {
            case REQUEST_TIMED_OUT -> new Response(List.of(), 0, 0, "it does not answer", true);
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> Response.failed("it has left the cluster. Try again");
            default -> Response.failed("its answer can't be read (" + error + ")");
        };
    }

    @Override
    public String subject(Request request) {
        return Long.toString(request.serial());
    }

    @Override
    public byte[] encode(Request request) {
        return new ByteWriter()
                .i64(request.serial())
                .string(request.keyCheck())
                .list(request.tasks(), UploadRelay::writeTask)
                .toBytes();
    }

    private static void writeTask(ByteWriter out, Task task) {
        TopicPartition partition = task.partition();
        out.uuid(partition.topicId())
                .string(partition.topic())
                .i32(partition.partition())
                .i8(task.previous() == null ? 0 : 1);
        if (task.previous() != null) {
            BackupManifest.writePartition(out, task.previous());
        }
    }

    @Override
    public Request decode(byte[] bytes) {
        return ByteReader.readAll(bytes, in -> new Request(in.i64(), in.string(), in.list(UploadRelay::readTask)));
    }

    private static Task readTask(ByteReader in) {
        return new Task(
                new TopicPartition(in.uuid(), in.string(), in.i32()),
                in.i8() == 0 ? null : BackupManifest.readPartition(in));
    }

    @Override
    public byte[] encodeResponse(Request request, Response response) {
        return new ByteWriter()
                .list(response.done(), BackupManifest::writePartition)
                .i64(response.uploadedBytes())
                .i32(response.shortened())
                .string(response.error())
                .toBytes();
    }

    @Override
    public Response decodeResponse(Request request, byte[] bytes) {
        return ByteReader.readAll(
                bytes,
                in -> new Response(in.list(BackupManifest::readPartition), in.i64(), in.i32(), in.string(), false));
    }
}
