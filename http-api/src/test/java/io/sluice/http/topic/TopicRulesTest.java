/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.topic;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.settings.BrokerSettings;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TopicRulesTest {
    @Test
    void noTopicIsDeletedWhereDeletionIsTurnedOff() {
        var settings = BrokerSettings.parse(Map.of("delete.topic.enable", "false"));
        var rules = new TopicRules(settings, InternalTopics.with(List.of()));
        var orders = new TopicInfo(new UUID(1, 1), "orders", false, List.of(), Map.of());

        assertThatThrownBy(() -> rules.mayBeDeleted(orders)).hasMessageContaining("delete.topic.enable");
    }
}
