/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.group.record.GroupRecords;
import io.sluice.actors.group.record.MalformedRecordException;
import io.sluice.actors.group.record.PartKey;
import io.sluice.log.ErrorCode;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Overloads of internal classes that earlier versions had. They stay, and no new ones are added. */
class EarlierCallersTest {
    @Test
    void aServiceNeedsNoEnroller() {
        GroupCoordinatorService service =
                new GroupCoordinatorService(GroupSettings.DEFAULTS, () -> 1, InstantSource.system());
        List<ErrorCode> errors = new ArrayList<>();

        service.submit(new GroupRequest.DeleteGroup("g"), outcome -> errors.add(outcome.error()));

        assertThat(errors).containsExactly(ErrorCode.NOT_COORDINATOR);
    }

    @Test
    void everyEventOfAGroupNamesIt() {
        List<GroupEvent> events = List.of(
                new GroupEvent.GroupRemoved("a"),
                new GroupEvent.OffsetPending(null, new GroupEvent.OffsetCommitted("b", null, null)),
                new GroupEvent.PartSaved(new PartKey(GroupType.CONSUMER, PartKey.Kind.GROUP, "c", null), null),
                new GroupEvent.TransactionEnded(7, true));

        assertThat(events.stream().map(GroupEvent::groupId)).containsExactly("a", "b", "c", null);
    }

    @Test
    void aTruncatedRecordThrowsTheExceptionOfGroupRecords() {
        assertThatThrownBy(() -> GroupRecords.read(ByteBuffer.allocate(1), null))
                .isInstanceOf(MalformedRecordException.class)
                .hasMessageContaining("a field at byte 0");
    }
}
