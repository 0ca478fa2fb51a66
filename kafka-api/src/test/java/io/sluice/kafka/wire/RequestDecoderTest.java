/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestDecoderTest {
    @ParameterizedTest
    @EnumSource(
            names = {
                "ADD_PARTITIONS_TO_TXN",
                "ALTER_CONFIGS",
                "ALTER_SHARE_GROUP_OFFSETS",
                "CREATE_PARTITIONS",
                "CREATE_TOPICS",
                "DESCRIBE_LOG_DIRS",
                "ELECT_LEADERS",
                "INCREMENTAL_ALTER_CONFIGS",
                "JOIN_GROUP",
                "OFFSET_DELETE",
                "OFFSET_FOR_LEADER_EPOCH",
                "UPDATE_FEATURES"
            })
    void decodesLikeTheGeneratedCodeButRefusesManyEqualKeys(ApiMessageType type) {
        for (short v = type.lowestSupportedVersion(); v <= type.highestSupportedVersion(false); v++) {
            short version = v;
            Schema schema = type.requestSchemas()[version];
            ApiMessage expected = type.newRequest();
            expected.read(request(schema, 60), version);

            assertThat(RequestDecoder.decode(type, version, request(schema, 60)))
                    .hasToString(expected.toString());
            assertThatThrownBy(() -> RequestDecoder.decode(type, version, request(schema, 500)))
                    .isInstanceOf(MalformedRequestException.class)
                    .hasMessageContainingAll(type.name, "a list of 500", "key probe limit");
        }
    }

    @Test
    void consecutivePartitionsGoIntoATableThatNeverGrew() {
        var assignments = createTopics(1, i -> "orders", 10_000, 1)
                .topics()
                .find("orders")
                .assignments();

        assertThat(assignments.find(9_999).partitionIndex()).isEqualTo(9_999);
        // The budget models a table of this size.
        assertThat((Object) assignments)
                .extracting("elements")
                .satisfies(table -> assertThat(((Object[]) table).length).isEqualTo(80_001));
    }

    @Test
    void namesThatCollideAtOneTableSizeAreAccepted() {
        assertThat(createTopics(7_450, i -> "topic-" + i, 0, 0).topics().size()).isEqualTo(7_450);
    }

    @Test
    void collidingKeysAreRefused() {
        // "Aa" and "BB" have the same hash code.
        IntFunction<String> names =
                i -> Integer.toBinaryString(512 + i).replace("0", "Aa").replace("1", "BB");

        assertThatThrownBy(() -> createTopics(512, names, 0, 0)).hasMessageContaining("key probe limit");
    }

    @Test
    void allListsOfARequestShareTheLimit() {
        assertThat(createTopics(1, i -> "t" + i, 3_000, 0).topics().size()).isOne();
        assertThatThrownBy(() -> createTopics(5, i -> "t" + i, 3_000, 0)).hasMessageContaining("key probe limit");
    }

    @ParameterizedTest
    @ValueSource(shorts = {5, 6})
    void nestedArraysShareTheElementLimit(short version) {
        int topics = 1_000;
        int partitions = WireReader.ELEMENTS_MAX / topics - 1;
        var topic = new OffsetFetchRequestTopic().setName("t").setPartitionIndexes(Collections.nCopies(partitions, 7));
        var request = new OffsetFetchRequestData().setTopics(new ArrayList<>(Collections.nCopies(topics, topic)));
        assertThat(decode(request, version)).isEqualTo(request);

        request.topics().add(new OffsetFetchRequestTopic());

        assertThatThrownBy(() -> decode(request, version))
                .isInstanceOf(MalformedRequestException.class)
                .hasMessageContainingAll("OffsetFetch", "element limit of 500000", "split the request");
    }

    @Test
    void oneRequestCanMoveAHundredThousandPartitions() {
        var partition = new ReassignablePartition().setReplicas(List.of(1, 2, 3));
        var topic = new ReassignableTopic().setName("t").setPartitions(Collections.nCopies(10, partition));
        var request = new AlterPartitionReassignmentsRequestData().setTopics(Collections.nCopies(10_000, topic));

        assertThat(decode(request, (short) 0)).isEqualTo(request);
    }

    private static ApiMessage decode(ApiMessage request, short version) {
        ByteBuffer bytes = MessageUtil.toByteBufferAccessor(request, version).buffer();
        return RequestDecoder.decode(
                ApiMessageType.fromApiKey(request.apiKey()), version, new WireReader(Unpooled.wrappedBuffer(bytes)));
    }

    private static CreateTopicsRequestData createTopics(
            int topics, IntFunction<String> names, int partitions, int step) {
        ByteBuf body = Unpooled.buffer().writeInt(topics);
        for (int i = 0; i < topics; i++) {
            byte[] name = names.apply(i).getBytes(StandardCharsets.UTF_8);
            body.writeShort(name.length)
                    .writeBytes(name)
                    .writeInt(-1)
                    .writeShort(-1)
                    .writeInt(partitions);
            for (int partition = 0; partition < partitions; partition++) {
                body.writeInt(partition * step).writeInt(0);
            }
            body.writeInt(0);
        }
        body.writeInt(0).writeByte(0);
        return (CreateTopicsRequestData)
                RequestDecoder.decode(ApiMessageType.CREATE_TOPICS, (short) 4, new WireReader(body));
    }

    private static WireReader request(Schema schema, int entries) {
        Object request = sample(schema, entries);
        ByteBuffer bytes = ByteBuffer.allocate(schema.sizeOf(request));
        schema.write(bytes, request);
        return new WireReader(Unpooled.wrappedBuffer(bytes.flip()));
    }

    private static Object sample(Type type, int entries) {
        if (type.isArray()) {
            return IntStream.range(0, entries)
                    .mapToObj(i -> sample(type.arrayElementType().orElseThrow(), 2))
                    .toArray();
        }
        if (type instanceof Schema schema) {
            Struct struct = new Struct(schema);
            for (BoundField field : schema.fields()) {
                struct.set(field, sample(field.def.type, entries));
            }
            return struct;
        }
        return switch (type.toString()) {
            case "BOOLEAN" -> true;
            case "INT8" -> (byte) 1;
            case "INT16" -> (short) 2;
            case "INT32" -> 3;
            case "INT64" -> 4L;
            case "UUID" -> new Uuid(5, 6);
            case "BYTES", "COMPACT_BYTES" -> ByteBuffer.allocate(7);
            default -> type instanceof TaggedFields ? new TreeMap<>() : "the-same-name";
        };
    }
}
