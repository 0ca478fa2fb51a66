/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.share.Suspect;
import io.sluice.cluster.relay.CoordinatorLocator;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Lets a member of a share group have one {@link Suspect} at a time in the whole cluster. Kafka's consumer fetches from each node
 * separately, so it would otherwise get a good one together with the one that ends it. Thread-safe.
 *
 * <pre>
 *   request    string group, string member, uuid session, i32 durationMs
 *   response   i8 granted
 * </pre>
 */
public final class SuspectTurns {
    private static final int TIMEOUT_MS = 1_000;

    private record Member(String group, String id) {}

    private record Request(Member member, UUID session, int durationMs) {}

    private record Turn(UUID session, long untilMs) {}

    private final CoordinatorLocator locator;
    private final RequestRelay<Request, Boolean> relay;

    SuspectTurns(CoordinatorLocator locator, RelayLink link, InstantSource clock) {
        this.locator = locator;
        this.relay = new RequestRelay<>(new Arbiter(clock, new HashMap<>()), link);
    }

    /**
     * Asks for the turn of a member, for its session on this node. The result is never an exception.
     *
     * @param durationMs 0 gives the turn back
     */
    public CompletionStage<Boolean> take(String group, String member, UUID session, int durationMs) {
        int broker = locator.broker(count -> Math.floorMod(group.hashCode(), count));
        return relay.ask(broker, new Request(new Member(group, member), session, durationMs), TIMEOUT_MS);
    }

    private record Arbiter(InstantSource clock, Map<Member, Turn> turns) implements RelayedService<Request, Boolean> {
        @Override
        public void submit(Request request, Consumer<Boolean> reply) {
            reply.accept(grant(request, clock.millis()));
        }

        private synchronized boolean grant(Request request, long nowMs) {
            turns.values().removeIf(turn -> turn.untilMs() <= nowMs);
            Turn wanted = new Turn(request.session(), nowMs + request.durationMs());
            return turns.merge(
                            request.member(),
                            wanted,
                            (held, next) -> held.session().equals(next.session()) ? next : held)
                    .equals(wanted);
        }

        @Override
        public Boolean failed(Request request, ErrorCode error) {
            return false;
        }

        @Override
        public String subject(Request request) {
            return request.member().group();
        }

        @Override
        public byte[] encode(Request request) {
            return new ByteWriter()
                    .string(request.member().group())
                    .string(request.member().id())
                    .uuid(request.session())
                    .i32(request.durationMs())
                    .toBytes();
        }

        @Override
        public Request decode(byte[] bytes) {
            return ByteReader.readAll(
                    bytes, in -> new Request(new Member(in.string(), in.string()), in.uuid(), in.i32()));
        }

        @Override
        public byte[] encodeResponse(Request request, Boolean granted) {
            return new ByteWriter().i8(granted ? 1 : 0).toBytes();
        }

        @Override
        public Boolean decodeResponse(Request request, byte[] bytes) {
            return ByteReader.readAll(bytes, in -> in.i8() != 0);
        }
    }
}
