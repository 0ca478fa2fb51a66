/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Patience;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.utils.Utils;

/** A member of a streams group on a single node. It has the topology of a word count, but runs no task and sends no heartbeats. */
public final class IdleStreamsMember {
    private final String bootstrap;
    private final String group;
    private final String source;
    private final String id = UUID.randomUUID().toString();

    public IdleStreamsMember(String bootstrap, String group, String source) throws Exception {
        this.bootstrap = bootstrap;
        this.group = group;
        this.source = source;
        // Looking for the coordinator starts it.
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.listConsumerGroupOffsets(group).all().get();
        }
    }

    /** Joins, or joins again, without tasks. */
    public StreamsGroupHeartbeatResponseData join() throws IOException {
        String repartition = group + "-counts-repartition";
        var split = new Subtopology()
                .setSubtopologyId("0")
                .setSourceTopics(List.of(source))
                .setRepartitionSinkTopics(List.of(repartition));
        var count = new Subtopology()
                .setSubtopologyId("1")
                .setRepartitionSourceTopics(List.of(new TopicInfo().setName(repartition)))
                .setStateChangelogTopics(List.of(new TopicInfo().setName(group + "-counts-changelog")));
        return send(new StreamsGroupHeartbeatRequestData()
                .setTopology(new Topology().setSubtopologies(List.of(split, count)))
                .setProcessId(id)
                .setRebalanceTimeoutMs((int) Patience.WITHIN.toMillis())
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of()));
    }

    public void leave() throws IOException {
        send(new StreamsGroupHeartbeatRequestData().setMemberEpoch(-1));
    }

    private StreamsGroupHeartbeatResponseData send(StreamsGroupHeartbeatRequestData data) throws IOException {
        var request = new StreamsGroupHeartbeatRequest(data.setGroupId(group).setMemberId(id), (short) 0);
        var header = new RequestHeader(
                request.apiKey(), request.version(), group + "-" + id + "-StreamThread-1-consumer", 1);
        byte[] bytes = Utils.toArray(request.serializeWithHeader(header));
        URI node = URI.create("//" + bootstrap);
        try (Socket socket = new Socket(node.getHost(), node.getPort())) {
            socket.setSoTimeout((int) Patience.WITHIN.toMillis());
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(bytes.length);
            out.write(bytes);
            var in = new DataInputStream(socket.getInputStream());
            var response = AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
            assertThat(response.errorCounts()).as("%s", response).containsOnlyKeys(Errors.NONE);
            return (StreamsGroupHeartbeatResponseData) response.data();
        }
    }
}
