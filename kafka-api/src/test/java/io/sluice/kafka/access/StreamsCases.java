/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.kafka.testing.StreamsJoins.join;
import static io.sluice.kafka.testing.StreamsJoins.stateless;
import static io.sluice.kafka.testing.StreamsJoins.topic;
import static io.sluice.security.acl.ResourceType.GROUP;
import static io.sluice.security.acl.ResourceType.TOPIC;

import io.sluice.kafka.testing.StreamsJoins;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.protocol.ApiMessage;

/** The requests of streams groups. A topology can name a topic in four places. */
final class StreamsCases {
    private StreamsCases() {}

    static List<Case> all() {
        return List.of(
                heartbeat("sources", scene -> stateless().setSourceTopics(scene.topics())),
                heartbeat(
                        "repartition sinks", scene -> stateless(Scene.TOPIC).setRepartitionSinkTopics(scene.topics())),
                heartbeat(
                        "repartition sources",
                        scene -> stateless()
                                .setRepartitionSourceTopics(
                                        scene.topics(name -> topic(name).setPartitions(1)))),
                heartbeat(
                        "changelogs",
                        scene -> stateless(Scene.TOPIC).setStateChangelogTopics(scene.topics(StreamsJoins::topic))),
                Case.of(ApiRule.STREAMS_GROUP_DESCRIBE, GROUP, StreamsCases::describe));
    }

    private static Case heartbeat(String place, Function<Scene, Subtopology> subtopology) {
        return Case.of(ApiRule.STREAMS_GROUP_HEARTBEAT, TOPIC, scene -> join(scene.newName(), subtopology.apply(scene)))
                .named("with " + place);
    }

    private static ApiMessage describe(Scene scene) {
        return new StreamsGroupDescribeRequestData()
                .setGroupIds(scene.names("streams"))
                .setIncludeAuthorizedOperations(true);
    }
}
