/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.Response;
import io.sluice.settings.BrokerSettings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServedLinkTest {
    private final List<String> replies = new ArrayList<>();
    private boolean ready;

    @Test
    void aWaitingRequestWhoseAnswersFailClosesItsConnection() {
        var channel = new EmbeddedChannel();
        var limits = ReplicaFetchLimits.of(BrokerSettings.defaults());
        var link = new ServedLink(channel.eventLoop(), limits, null, new FailingAnswers());
        link.answer(1, new LinkRequest("cluster", 2, 1, 90_000, 1_000), new RecordingReply());

        link.run(() -> ready = true);
        channel.runPendingTasks();

        assertThat(replies).singleElement().asString().contains("closed", "a bug");
    }

    private final class FailingAnswers implements ServedLink.Answers {
        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public List<LinkAnswer> collect(int maxBytes) {
            throw new IllegalStateException("a bug");
        }
    }

    private final class RecordingReply implements Reply {
        @Override
        public void send(Response response) {
            replies.add("sent");
        }

        @Override
        public void nothing() {
            replies.add("nothing");
        }

        @Override
        public void close(String reason) {
            replies.add("closed: " + reason);
        }

        @Override
        public void whenGone(Runnable giveUp) {}
    }
}
