/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.Beat.beat;
import static io.sluice.actors.group.core.epoch.Beat.join;
import static io.sluice.actors.group.core.epoch.TestCoordinator.GROUP;
import static io.sluice.actors.group.core.epoch.TestCoordinator.partitions;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest.DeleteOffsets;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse.Assigned;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupEvent.PartSaved;
import io.sluice.actors.group.record.PartKey;
import io.sluice.actors.group.record.PartKey.Kind;
import io.sluice.log.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegexSubscriptionTest {
    private final TestCoordinator coordinator = new TestCoordinator();

    @Test
    void createdAndDeletedTopicsRaiseTheEpochWithinASecond() {
        coordinator.send(join("a").regex("foo.*"));
        coordinator.resize("foo-9", 1);
        coordinator.resize("a-foo", 1);
        coordinator.pass(1_000);
        Assigned found = coordinator.send(beat("a", 2));
        assertThat(found.assignment()).isEqualTo(partitions("foo-9", 0));
        assertThat(coordinator
                        .ask(new DeleteOffsets(GROUP, List.of(new PartitionKey("foo-9", 0))))
                        .partitions())
                .containsValue(ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC);

        coordinator.resize("foo-9", 0);
        coordinator.pass(1_000);

        assertThat(coordinator.describe().groupEpoch()).isGreaterThan(found.memberEpoch());
        assertThat(coordinator.send(beat("a", found.memberEpoch())).assignment())
                .isEqualTo(PartitionSet.EMPTY);
    }

    @Test
    void eachMemberGetsOnlyTheTopicsThatItMayDescribe() {
        coordinator.resize("open", 1);
        coordinator.resize("secret", 2);
        coordinator.send(join("a").regex(".*").seeing("open"));

        Assigned limited = coordinator.send(beat("a", 2).seeing("open"));

        assertThat(limited.assignment()).isEqualTo(partitions("open", 0));
        Assigned other = coordinator.send(join("b").regex(".*"));
        assertThat(other.assignment()).isEqualTo(partitions("secret", 0, 1));
        coordinator.failOver();
        assertThat(coordinator
                        .send(beat("a", limited.memberEpoch()).seeing("open"))
                        .memberEpoch())
                .as("no new epoch")
                .isEqualTo(other.memberEpoch());
        assertThat(coordinator.send(beat("b", other.memberEpoch()).seeing()).assignment())
                .as("rights withdrawn")
                .isEqualTo(PartitionSet.EMPTY);
    }

    @Test
    void matchesAreRemovedWithTheirLastMember() {
        coordinator.send(join("a").regex("x"));

        coordinator.send(beat("a", 2).regex(""));

        assertThat(coordinator.log)
                .contains(new PartSaved(new PartKey(GroupType.CONSUMER, Kind.REGEX, GROUP, "x"), null));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"(", "(?=a)", "\\pL", "((a{1000}){1000}){1000}", "a{1000}\\Q\\E{1000}", "(a{1,1000}){1000,}"})
    void invalidOrExplosiveExpressionIsRefused(String regex) {
        assertThat(coordinator.send(join("a").regex(regex)).error()).isEqualTo(ErrorCode.INVALID_REGULAR_EXPRESSION);
    }

    @ParameterizedTest
    @CsvSource({
        "(?i)\u1C80,INVALID_REGULAR_EXPRESSION",
        "(?i)[a-\\x{2000}],INVALID_REGULAR_EXPRESSION",
        "(?i)[\\0-\\777][^a]\\W[[:^alpha:]],NONE"
    })
    @Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void caseFoldingCannotHangTheCoordinator(String regex, ErrorCode expected) {
        assertThat(coordinator.send(join("a").regex(regex)).error()).isEqualTo(expected);
    }

    @Test
    void ordinaryRepetitionsAreAccepted() {
        assertThat(coordinator
                        .send(join("a").regex("t-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"))
                        .error())
                .isEqualTo(ErrorCode.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        ".*,t __debezium-heartbeat.shop",
        "t|__debezium-heartbeat\\..*,t __debezium-heartbeat.shop",
        "t|__consumer_offsets,t __consumer_offsets",
        "__.*,__consumer_offsets __debezium-heartbeat.shop",
        "(^__c.*),__consumer_offsets"
    })
    void onlyTheBrokersOwnTopicsNeedUnderscoresInTheExpression(String regex, String matches) {
        List.of("t", "__consumer_offsets", "__debezium-heartbeat.shop").forEach(name -> coordinator.resize(name, 1));

        assertThat(TopicRegex.matches(regex, coordinator)).containsExactlyInAnyOrder(matches.split(" "));
    }
}
