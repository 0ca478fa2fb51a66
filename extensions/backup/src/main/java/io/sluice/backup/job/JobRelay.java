/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import io.sluice.backup.job.BackupException.Reason;
import io.sluice.backup.job.BackupJob.Kind;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.util.function.Consumer;

/** Takes the requests of operators to the node that runs the jobs. */
record JobRelay(Jobs jobs) implements RelayedService<JobRelay.Request, JobRelay.Response> {
    /**
     * @param starts null to ask about a job
     * @param subject the name of the backup, or the id of the job; null for the default name, or the newest one
     */
    record Request(Kind starts, String subject) {}

    /** Either may be null. */
    record Response(BackupJob job, BackupException refusal) {}

    @Override
    public void submit(Request request, Consumer<Response> reply) {
        if (request.starts() == null) {
            reply.accept(new Response(jobs.find(request.subject()).orElse(null), null));
        } else {
            var unused = jobs.start(request.starts(), request.subject())
                    .whenComplete((job, failure) ->
                            reply.accept(new Response(job, failure == null ? null : BackupException.of(failure))));
        }
    }

    @Override
    public Response failed(Request request, ErrorCode error) {
        if (request.starts() == null || error == ErrorCode.COORDINATOR_NOT_AVAILABLE) {
            return new Response(
                    null,
                    new BackupException(
                            Reason.UNAVAILABLE, "the node that runs the backups can't be reached. Try again"));
        }
        return new Response(
                null,
                new BackupException(
                        Reason.NO_ANSWER,
                        "the controller has not answered, so the job may have started. Check with sluice backup list, and finish any upgrade"));
    }

    @Override
    public String subject(Request request) {
        return "job";
    }

    @Override
    public byte[] encode(Request request) {
        return new ByteWriter()
                .string(request.starts() == null ? null : request.starts().name())
                .string(request.subject())
                .toBytes();
    }

    @Override
    public Request decode(byte[] bytes) {
        return ByteReader.readAll(bytes, in -> {
            String kind = in.string();
            return new Request(kind == null ? null : Kind.valueOf(kind), in.string());
        });
    }

    @Override
    public byte[] encodeResponse(Request request, Response response) {
        ByteWriter out = new ByteWriter().i8(response.job() == null ? 0 : 1);
        if (response.job() != null) {
            response.job().write(out);
        }
        if (response.refusal() != null) {
            out.string(response.refusal().reason().name())
                    .string(response.refusal().getMessage());
        }
        return out.toBytes();
    }

    @Override
    public Response decodeResponse(Request request, byte[] bytes) {
        return ByteReader.readAll(
                bytes,
                in -> new Response(
                        in.i8() == 0 ? null : BackupJob.read(in),
                        in.hasRemaining() ? new BackupException(Reason.valueOf(in.string()), in.string()) : null));
    }
}
