/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.http.route.Caller;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.socket.frame.FrameFormat;
import io.sluice.http.socket.frame.ServerFrame;
import io.sluice.http.testing.NodeScript;
import io.sluice.http.testing.TestSocket;
import io.sluice.security.access.Access;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.security.quota.QuotaType;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sessions that end while their socket is open. The tests move the clock. */
@Timeout(300)
class ExpiringSessionIT {
    private static final long HOUR = 3_600_000;
    private static final SocketServer SERVER = new SocketServer(new FakeLog(1, 1000, 5), SocketOptions.DEFAULTS);

    /** The ticket "good" adds an hour. */
    private record Expiring(Access access, String action) implements Caller {
        Expiring(long endMs) {
            this(
                    Access.unrestricted(new Session(
                            Identity.of(Principal.user("alice")).withExpiry(endMs),
                            InetAddress.getLoopbackAddress(),
                            "http")),
                    "test");
        }

        @Override
        public boolean isExpired() {
            return SERVER.nowMs >= identity().expiresAtMs();
        }

        @Override
        public boolean isRevoked() {
            return false;
        }

        @Override
        public Caller renew(String ticket) {
            if (!ticket.equals("good")) {
                throw Problem.of(ProblemKind.UNAUTHORIZED, "The ticket is invalid.")
                        .asException();
            }
            return new Expiring(identity().expiresAtMs() + HOUR);
        }

        @Override
        public int charge(QuotaType type, long amount) {
            return 0;
        }
    }

    @BeforeEach
    void reset() {
        SERVER.nowMs = 0;
        SERVER.client = new Expiring(HOUR);
    }

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    private static TestSocket subscribed(FrameFormat format) throws Exception {
        TestSocket socket = new TestSocket(SERVER.uri(), format);
        socket.subscribe("a", "orders", "\"earliest\"", 3);
        socket.expect("subscribed");
        assertThat(socket.expect("records").findValuesAsText("o")).containsExactly("0", "1", "2");
        return socket;
    }

    @ParameterizedTest
    @EnumSource(FrameFormat.class)
    void anExpiredSocketPausesAndContinuesWithTheNextRecord(FrameFormat format) throws Exception {
        try (TestSocket socket = subscribed(format)) {
            SERVER.nowMs = HOUR - 30_000;
            assertThat(socket.expect("expiring").get("in").asLong()).isEqualTo(30_000);
            SERVER.nowMs = HOUR;
            assertThat(socket.expect("expiring").get("in").asLong()).isZero();
            socket.say("{'type':'credit','id':'a','records':2}");
            socket.say("{'type':'authenticate','ticket':'bad'}");
            socket.expectError("UNAUTHORIZED");

            socket.say("{'ticket':'good','type':'authenticate'}");

            socket.expect("authenticated");
            assertThat(socket.expect("records").findValuesAsText("o")).containsExactly("3", "4");
        }
    }

    @Test
    void theSocketIsClosedAfterTheGracePeriod() throws Exception {
        try (TestSocket socket = subscribed(FrameFormat.JSON)) {
            SERVER.nowMs = HOUR + 59_999;
            socket.expect("expiring");

            SERVER.nowMs = HOUR + 60_000;

            assertThat(socket.expect("bye").get("reconnect").asBoolean()).isTrue();
            assertThat(socket.closed()).startsWith("1008 ");
        }
    }

    @Test
    void theFramesThatWaitAreBounded() throws Exception {
        try (TestSocket socket = subscribed(FrameFormat.JSON)) {
            SERVER.nowMs = HOUR;

            for (int i = 0; i < 5; i++) {
                socket.send(" ".repeat(SocketOptions.DEFAULTS.maxFrameBytes()));
            }

            assertThat(socket.closed()).startsWith("1008 ");
        }
    }

    @Test
    void aShortSessionIsWarnedHalfway() {
        AtomicLong now = new AtomicLong();
        var login = new SocketLogin(new Expiring(5_000), () -> Instant.ofEpochMilli(now.get()), 60_000);
        assertThat(login.isDue()).isFalse();

        now.set(2_500);

        assertThat(login.warning()).contains(new ServerFrame.Expiring(2_500));
        assertThat(login.isDue()).isFalse();
    }

    @Test
    void sluiceJsExtendsItsSessionOnTheSameConnection(@TempDir Path folder) throws Exception {
        SERVER.nowMs = HOUR;

        NodeScript script = NodeScript.start(folder, """
    import { subscribe } from './sluice.mjs';
    let tickets = 0, next = 0;
    const options = { topic: 'orders', from: 'earliest', limit: 50, retries: 0, ticket: () => (tickets++ ? 'good' : undefined) };
    for await (const record of subscribe('%s', options)) if (record.offset === next) next++;
    console.log(`${tickets} ${next}`);
    """.formatted(SERVER.uri()));

        assertThat(script.output()).containsExactly("2 50");
    }
}
