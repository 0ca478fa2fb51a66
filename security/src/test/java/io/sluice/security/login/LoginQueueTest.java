/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.security.TestSecurity;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class LoginQueueTest {
    @Test
    void oneAddressCanNeitherFillTheQueueNorMakeOthersWaitForAllItsLogins() throws IOException {
        List<Runnable> tasks = new ArrayList<>();
        List<Integer> order = new ArrayList<>();
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        LoginQueue queue = new LoginQueue(tasks::add, 6, meters);
        List<CompletionStage<Login>> results = new ArrayList<>();
        for (int host : List.of(1, 1, 1, 1, 1, 1, 2)) {
            results.add(queue.submit(InetAddress.getByName("127.0.0." + host), () -> {
                order.add(host);
                return Passwords.REFUSED;
            }));
        }

        tasks.forEach(Runnable::run);

        assertThat(order).containsExactly(1, 2, 1, 1);
        assertThat(results.subList(3, 6)).map(TestSecurity::result).hasOnlyElementsOfType(Login.Unavailable.class);
        assertThat(meters.counter("sluice.authentication.refused").count()).isEqualTo(3);
    }
}
