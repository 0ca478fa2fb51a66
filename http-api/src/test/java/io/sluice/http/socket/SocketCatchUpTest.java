/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static io.sluice.http.socket.SessionRig.AT_5;
import static io.sluice.http.socket.SessionRig.event;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.http.socket.frame.ClientFrame;
import io.sluice.http.socket.frame.FrameCodec;
import io.sluice.http.socket.frame.FrameException;
import io.sluice.http.socket.frame.ServerFrame;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a session says {@code caught_up}, and how it treats snapshots. */
class SocketCatchUpTest {
    private static final Positions AT_8 = Positions.of("orders", 0, 8);
    private static final SocketEffect PULL = new SocketEffect.Pull("a");
    private static final SocketEffect FIND_ENDS = new SocketEffect.FindEnds("a");

    private final SessionRig rig = new SessionRig();
    private final SocketSession session = rig.session;

    private void open(String members, int credit) throws FrameException {
        String frame = "{'type':'subscribe','id':'a','topics':['orders'],%s,'credit':{'records':%d}}"
                .formatted(members, credit);
        session.onFrame(FrameCodec.JSON.read(frame.replace('\'', '"').getBytes(UTF_8)));
        session.onOpened("a", AT_5);
    }

    /** The frames that the socket can take now. */
    private List<ServerFrame> drain() {
        rig.effects.clear();
        for (int i = 0; i < 5; i++) {
            session.onDemand();
        }
        return rig.frames();
    }

    private static ServerFrame caughtUp(Positions positions) {
        return new ServerFrame.CaughtUp("a", positions);
    }

    @Test
    void aMarkerAfterTheLastCreditIsStillPassed() throws Exception {
        open("'caught_up':true", 2);
        session.onEnds("a", AT_8);
        session.onEvent("a", event(5, 2, 1, 7));
        assertThat(drain()).singleElement().isInstanceOf(ServerFrame.Records.class);
        assertThat(rig.effects).contains(PULL);

        session.onEvent("a", new SubscriptionEvent.Progress("orders", 0, 8));

        assertThat(drain()).containsExactly(caughtUp(AT_8));
    }

    @Test
    void aRecordThatWaitsForCreditHoldsItBack() throws Exception {
        open("'caught_up':true", 2);
        session.onEnds("a", AT_8);
        session.onEvent("a", event(5, 3, 1, 8));
        assertThat(drain()).singleElement().isInstanceOf(ServerFrame.Records.class);

        session.onFrame(new ClientFrame.Credit("a", new ClientFrame.Grant(1, null)));

        assertThat(drain()).hasSize(2).endsWith(caughtUp(AT_8));
    }

    @Test
    void partitionsThatWereJustAddedCountToo() throws Exception {
        open("'caught_up':true", 0);
        session.onEnds("a", AT_5.with("orders", 1, 0).with("orders", 2, 1));
        assertThat(drain()).isEmpty();

        session.onEvent("a", new SubscriptionEvent.Progress("orders", 2, 1));

        assertThat(drain()).containsExactly(caughtUp(AT_5.with("orders", 2, 1)));
    }

    @Test
    void aStartBeyondTheEndCountsOnlyWhenAnEventConfirmsIt() throws Exception {
        open("'caught_up':true", 0);
        session.onEnds("a", Positions.of("orders", 0, 3));
        assertThat(drain()).isEmpty();

        session.onEvent("a", new SubscriptionEvent.Progress("orders", 0, 5));

        assertThat(drain()).containsExactly(caughtUp(AT_5));
    }

    @Test
    void eventsMayPassTheEndsBeforeTheseAreKnown() throws Exception {
        open("'caught_up':true", 0);
        session.onEvent("a", new SubscriptionEvent.Progress("orders", 0, 8));

        session.onEnds("a", AT_5);

        assertThat(drain()).containsExactly(caughtUp(AT_8));
    }

    @Test
    void aClientThatHasNotAskedCostsNoLookup() throws Exception {
        open("'from':'earliest'", 0);

        assertThat(rig.effects).doesNotContain(FIND_ENDS, PULL);
    }

    @Test
    void itWaitsWhileTheSessionIsExpired() throws Exception {
        open("'caught_up':true", 0);
        session.onEnds("a", AT_5);

        session.onDemand(false);

        assertThat(rig.frames()).doesNotContain(caughtUp(AT_5));
        assertThat(drain()).containsExactly(caughtUp(AT_5));
    }

    @Test
    void itComesAgainAfterASeekButNotAfterAPause() throws Exception {
        open("'caught_up':true", 0);
        session.onEnds("a", AT_5);
        drain();
        session.onFrame(new ClientFrame.Pause("a"));
        session.onFrame(new ClientFrame.Resume("a"));
        session.onOpened("a", AT_5);
        assertThat(rig.effects).doesNotContain(FIND_ENDS);

        session.onFrame(new ClientFrame.Seek("a", AT_8));
        session.onOpened("a", AT_8);

        assertThat(rig.effects).contains(FIND_ENDS);
        assertThat(drain()).isEmpty();
        session.onEnds("a", AT_8);
        assertThat(drain()).containsExactly(caughtUp(AT_8));
    }

    @Test
    void aPausedSnapshotKeepsItsSubscriptionAndWhatWaits() throws Exception {
        open("'from':'snapshot'", 10);
        session.onEnds("a", AT_8);
        session.onEvent("a", event(5, 3, 1, 8));
        rig.effects.clear();
        session.onFrame(new ClientFrame.Pause("a"));
        session.onDemand();

        session.onFrame(new ClientFrame.Resume("a"));

        assertThat(rig.effects).isEmpty();
        assertThat(drain()).hasSize(2).endsWith(caughtUp(AT_8));
    }

    @Test
    void aSnapshotRefusesToSeek() throws Exception {
        open("'from':'snapshot'", 10);
        rig.effects.clear();

        session.onFrame(new ClientFrame.Seek("a", AT_8));

        assertThat(rig.effects).hasSize(1);
        assertThat(rig.error().code()).isEqualTo("UNSUPPORTED");
    }

    @Test
    void aSignOfLifeHasTheProgressThatCameWithoutAnEvent() {
        rig.opened("a", 1);

        session.advance((id, sent) -> AT_8);
        session.onKeepAlive();

        assertThat(drain()).containsExactly(new ServerFrame.Progress("a", AT_8));
    }
}
