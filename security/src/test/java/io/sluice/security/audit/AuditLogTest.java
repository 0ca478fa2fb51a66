/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.security.TestSecurity;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AuditLogTest {
    private final TestSecurity node = new TestSecurity(Map.of());
    private final AuditLog audit = node.security.audit();

    @AfterEach
    void stop() {
        node.close();
    }

    private static Session session(String user) {
        return new Session(Principal.user(user), InetAddress.getLoopbackAddress(), "OUT");
    }

    @Test
    void textFromClientsIsEscapedAndTruncated() {
        audit.denied(session("a\"\nb"), "Fetch", "x".repeat(300), "READ", null);
        assertThat(node.audit())
                .containsExactly(
                        "result=denied principal=\"User:a\\\"\\u000ab\" address=127.0.0.1 listener=\"OUT\" action=\"Fetch\" resource=\""
                                + "x".repeat(256) + "...\" operation=READ");
    }

    @Test
    void aFloodIsCountedAndHidesNeitherChangesNorOtherClients() {
        for (int i = 0; i < 100; i++) {
            audit.denied(session("noisy"), "Fetch", "t", "READ", null);
        }
        audit.changed(session("noisy"), "CreateTopics", "t");
        audit.refused(session("quiet"), "Hello", "no proof");
        assertThat(node.audit()).hasSize(12);

        node.now = node.now.plusSeconds(1);
        audit.refused(session("noisy"), "Hello", "no proof");

        assertThat(node.audit())
                .hasSize(14)
                .contains("result=suppressed principal=\"User:noisy\" address=127.0.0.1 lines=90");
        assertThat(node.meters
                        .counter("sluice.authorization.denied", "operation", "READ")
                        .count())
                .isEqualTo(100);
    }

    @Test
    void veryManyClientsShareOneAllowanceAndAreReportedWithoutAFurtherLine() {
        List<Runnable> timers = new ArrayList<>();
        List<Long> reports = new ArrayList<>();
        AuditLimit limit = new AuditLimit(() -> node.now, timers::add, (client, lines) -> reports.add(lines));
        for (int i = 0; i < AuditLimit.CLIENTS_MAX + 50; i++) {
            limit.admits(session("u" + i));
        }
        node.now = node.now.plusSeconds(1);
        timers.forEach(Runnable::run);
        assertThat(reports).containsExactly(40L);
    }
}
