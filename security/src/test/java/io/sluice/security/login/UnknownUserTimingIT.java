/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import static io.sluice.security.TestSecurity.challenge;
import static io.sluice.security.TestSecurity.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.security.TestSecurity;
import io.sluice.security.login.SaslExchange.Failed;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time of a refusal must not reveal whether a user exists. This compares the quick tries, which other load disturbs least. */
@Tag("slow")
class UnknownUserTimingIT {
    @ParameterizedTest
    @CsvSource({"PLAIN, 100", "SCRAM-SHA-256, 1000"})
    void anUnknownUserTakesAsLongAsAWrongPassword(String mechanism, int tries) {
        List<String> names = List.of("alice", "ghost");
        long[][] nanos = new long[2][tries];
        try (TestSecurity node = new TestSecurity(Map.of())) {
            node.setPassword("alice", "right");
            for (int i = 0; i < tries; i++) {
                for (int user : List.of(i % 2, 1 - i % 2)) {
                    SaslExchange exchange = node.exchange(mechanism);
                    long start = System.nanoTime();
                    SaslExchange.Step step = send(
                            exchange,
                            mechanism.equals("PLAIN")
                                    ? "\0" + names.get(user) + "\0wrong"
                                    : wrongProof(exchange, names.get(user)));
                    nanos[user][i] = System.nanoTime() - start;
                    assertThat(step).isInstanceOf(Failed.class);
                }
            }
        }
        Arrays.stream(nanos).forEach(Arrays::sort);
        long known = nanos[0][tries / 10];
        long unknown = nanos[1][tries / 10];
        System.out.printf("%s: wrong password %d ns, unknown user %d ns%n", mechanism, known, unknown);
        assertThat(unknown).isCloseTo(known, org.assertj.core.data.Percentage.withPercentage(40));
    }

    private static String wrongProof(SaslExchange exchange, String user) {
        String challenge = challenge(exchange, "n,,n=" + user + ",r=x");
        return "c=biws," + challenge.substring(0, challenge.indexOf(',')) + ",p=" + "A".repeat(43) + "=";
    }
}
