/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterContactTest {
    private final List<CompletableFuture<Boolean>> questions = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private final ClusterContact contact = new ClusterContact(
            () -> {
                questions.add(new CompletableFuture<>());
                return questions.getLast();
            },
            5_000,
            () -> now);

    @ParameterizedTest
    @CsvSource({"true, 1, true", "false, 1, false", "true, 10, false"})
    void onlyAPromptConfirmationRenewsTheContact(boolean confirmed, int secondsLater, boolean recent) {
        now = now.plusSeconds(10);
        assertThat(contact.isRecent()).isFalse();
        contact.refresh();

        now = now.plusSeconds(secondsLater);
        questions.getFirst().complete(confirmed);

        assertThat(contact.isRecent()).isEqualTo(recent);
    }

    @Test
    void aNodeWithoutGrantsAsksNothing() {
        contact.refresh();

        assertThat(questions).isEmpty();
    }
}
