/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.Suspect;
import io.sluice.actors.share.core.DeliveryState;
import io.sluice.actors.share.core.Progress;
import io.sluice.actors.share.core.StateRange;
import io.sluice.actors.share.dead.DeadLetters;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.actors.share.state.StateResponse;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.log.ErrorCode;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ShareMessagesTest {
    private static final ShareKey KEY = new ShareKey("g", new UUID(1, 2), 3);
    private static final String KEY_BYTES = " 0000000167 00000000000000010000000000000002 00000003 ";
    private static final UUID OWNER = new UUID(4, 5);
    private static final String OWNER_BYTES = "00000000000000040000000000000005 ";
    private static final String ONE_RANGE = " 00000001 0000000000000008 0000000000000009 ";
    private static final List<AcquiredRange> RANGES = List.of(new AcquiredRange(8, 9, 2));

    @Test
    void requestsToSharePartitions() {
        ShareService service = new ShareService(null);
        ShareRequest.Acquire acquire = new ShareRequest.Acquire(KEY, OWNER, 1, 2, 3, true);
        List<Acknowledgement> rejected = List.of(new Acknowledgement(8, 9, Acknowledgement.Type.REJECT));

        request(service, acquire, "00", OWNER_BYTES + "00000001 00000002 00000003 01");
        request(service, new ShareRequest.Await(KEY), "01", "");
        request(
                service,
                new ShareRequest.Acknowledge(KEY, OWNER, rejected),
                "02",
                OWNER_BYTES + ONE_RANGE + "03" + hex(Acknowledgement.GROUP_BACKOFF));
        request(service, new ShareRequest.Release(KEY, OWNER, true), "03", OWNER_BYTES + "01");
        var redrive = new ShareRequest.Redrive(KEY, 8, 2, true);
        request(service, redrive, "07", "0000000000000008 00000002 01");
        response(service, redrive, new ShareResponse.Redriven(ErrorCode.NONE, null, true), "0000 ffffffff 01");
        request(service, new ShareRequest.Verify(KEY), "04", "");
        request(service, new ShareRequest.Describe(KEY), "05", "");
        request(service, new ShareRequest.Undo(KEY, OWNER, RANGES), "06", OWNER_BYTES + ONE_RANGE + "0002");
        response(
                service,
                acquire,
                new ShareResponse.Acquired(ErrorCode.NONE, null, 7, RANGES, Suspect.TAKEN),
                "0000 ffffffff 00000007" + ONE_RANGE + "0002 02");
        response(
                service,
                new ShareRequest.Await(KEY),
                new ShareResponse.Done(ErrorCode.INVALID_RECORD_STATE, "g"),
                "0079 0000000167");
    }

    @Test
    void requestsForState() {
        StateService service = new StateService(null);
        List<StateRange> ranges = List.of(new StateRange(8, 9, DeliveryState.ARCHIVING, 2));
        StateRequest read = new StateRequest.Read(KEY, 1, 2, 3);

        request(
                service,
                new StateRequest.Initialize(KEY, new CoordinatorTerm(2, 3), 1, -1),
                "00",
                "00000002 00000003 00000001 ffffffffffffffff");
        request(
                service,
                new StateRequest.Delete(KEY, new CoordinatorTerm(2, 3), 1),
                "01",
                "00000002 00000003 00000001");
        request(service, read, "02", "00000001 0000000000000002 0000000000000003");
        request(
                service,
                new StateRequest.Write(KEY, 1, 2, ranges),
                "03",
                "00000001 0000000000000002" + ONE_RANGE + "03 0002" + hex(StateRange.NO_DELAY) + "00000000");
        request(service, new StateRequest.Summarize(KEY, 1), "04", "0000000000000001");
        response(
                service,
                read,
                new StateResponse(ErrorCode.NONE, 1, new Progress.Summary(2, 3, 4, 5, 1), ranges, StateRange.NO_DELAY),
                "0000 0000000000000001 0000000000000002 0000000000000003 0000000000000004" + hex(5) + hex(1) + ONE_RANGE
                        + "03 0002" + hex(StateRange.NO_DELAY) + "00000000" + hex(StateRange.NO_DELAY));
    }

    @Test
    void delays() {
        ShareService service = new ShareService(null);
        var released = List.of(new Acknowledgement(8, 9, Acknowledgement.Type.RELEASE, 0));

        request(
                service,
                new ShareRequest.Acknowledge(KEY, OWNER, released),
                "02",
                OWNER_BYTES + ONE_RANGE + "02 0000000000000000");
        response(
                service,
                new ShareRequest.Describe(KEY),
                new ShareResponse.Described(
                        ErrorCode.NONE, null, 1, 2, 3, 4, 5, new ShareResponse.Delays(6, 7, true, 8, 9), List.of(10L)),
                "0000 ffffffff 0000000000000001 00000002 0000000000000003 0000000000000004 0000000000000005"
                        + " 0000000000000006 0000000000000007 01 0000000000000008 0000000000000009"
                        + " 00000001 000000000000000a");
    }

    @Test
    void dueTimes() {
        StateService service = new StateService(null);
        List<StateRange> ranges = List.of(new StateRange(8, 9, DeliveryState.AVAILABLE, 2, 6, 1));
        StateRequest write = new StateRequest.Write(KEY, 1, 2, ranges);

        request(service, write, "03", "00000001 0000000000000002" + ONE_RANGE + "00 0002 0000000000000006 00000001");
        response(
                service,
                write,
                new StateResponse(ErrorCode.NONE, 1, new Progress.Summary(2, 3, 4, 5, 1), ranges, 7),
                "0000 0000000000000001 0000000000000002 0000000000000003 0000000000000004" + hex(5) + hex(1) + ONE_RANGE
                        + "00 0002 0000000000000006 00000001 0000000000000007");
    }

    @Test
    void deadLetters() {
        DeadLetterService service = new DeadLetterService(null);
        DeadLetters letters = new DeadLetters("g", new TopicPartition(KEY.topicId(), "a", 3), true, 5, 1, RANGES);

        request(service, letters, "00", "0000000161 01 0005 00000001" + ONE_RANGE + "0002");
        response(service, letters, new DeadLetters.Written(9, null), "0000000000000009 ffffffff");
    }

    private static <Q> void request(RelayedService<Q, ?> service, Q request, String type, String fields) {
        byte[] bytes = parse(type + KEY_BYTES + fields);
        assertThat(service.encode(request)).isEqualTo(bytes);
        assertThat(service.decode(bytes)).isEqualTo(request);
        bytes[0] = Byte.MAX_VALUE;
        assertThatThrownBy(() -> service.decode(bytes)).hasMessageContaining("unknown request type");
    }

    private static <Q, R> void response(RelayedService<Q, R> service, Q request, R response, String hex) {
        assertThat(service.encodeResponse(request, response)).isEqualTo(parse(hex));
        assertThat(service.decodeResponse(request, parse(hex))).isEqualTo(response);
    }

    private static String hex(long value) {
        return HexFormat.of().toHexDigits(value);
    }

    private static byte[] parse(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }
}
