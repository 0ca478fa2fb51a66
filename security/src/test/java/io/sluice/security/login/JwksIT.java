/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import static io.sluice.security.TestSecurity.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.TokenSettings;
import io.sluice.testing.TokenIssuer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JwksIT {
    @Test
    void aLoadThatBeganEarlierDoesNotCountAsAReload(@TempDir Path folder) throws IOException {
        TokenSettings settings = BrokerSettings.parse(new TokenIssuer().settings(folder))
                .security()
                .tokens("PLAINTEXT")
                .orElseThrow();
        try (ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor()) {
            Jwks jwks = new Jwks(settings, thread, () -> Instant.EPOCH, new SimpleMeterRegistry());
            Semaphore slowIssuer = new Semaphore(0);
            thread.execute(slowIssuer::acquireUninterruptibly);
            CompletionStage<Boolean> first = jwks.reload();

            CompletionStage<Boolean> second = jwks.reload();
            slowIssuer.release();

            assertThat(result(first)).isTrue();
            assertThat(result(second)).isFalse();
            assertThat(jwks.keys()).isPresent();
        }
    }
}
