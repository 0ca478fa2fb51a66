/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import static io.sluice.schemas.protobuf.Protos.decode;
import static io.sluice.schemas.protobuf.Protos.encode;
import static io.sluice.schemas.protobuf.Protos.proto3;
import static io.sluice.schemas.protobuf.Protos.schema;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufFuzzTest {
    private static final int ROUNDS = Integer.getInteger("sluice.fuzz.rounds", 400);

    private final Random random = new Random(Seed.get());

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDamagedSchemaIsRefusedOrCanBeReadAgain(boolean descriptor) {
        byte[] intact = descriptor
                ? Base64.getDecoder().decode(schema(Protos.EVERY_DECLARATION).serialized())
                : Protos.EVERY_DECLARATION.getBytes(StandardCharsets.UTF_8);
        int accepted = 0;
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = damage(intact);
            String text =
                    descriptor ? Base64.getEncoder().encodeToString(bytes) : new String(bytes, StandardCharsets.UTF_8);
            ProtobufSchema schema;
            try {
                schema = schema(text);
            } catch (SchemaException refused) {
                assertThat(refused.getMessage()).as(text).doesNotEndWith("null");
                continue;
            }
            accepted++;
            assertThat(schema(schema.text()).text()).isEqualTo(schema.text());
            assertThat(schema(schema.normalized()).normalized()).isEqualTo(schema.normalized());
            assertThat(schema(schema.serialized()).problemsReading(schema, false))
                    .as(text)
                    .isEmpty();
        }
        assertThat(accepted).isBetween(1, ROUNDS - 1);
    }

    @Test
    void recordsInTwoPartsMeanWhatTheyMeanToTheLibrary() throws IOException {
        ProtobufSchema schema = proto3(Protos.EVERY_TYPE);
        Descriptor type = schema.descriptor(List.of());
        for (int round = 0; round < ROUNDS; round++) {
            byte[] payload = message(type, 3)
                    .toByteString()
                    .concat(message(type, 3).toByteString())
                    .toByteArray();

            byte[] again = encode(schema, decode(schema, payload));

            assertThat(again)
                    .as(HexFormat.of().formatHex(payload))
                    .isEqualTo(DynamicMessage.parseFrom(type, payload).toByteArray());
        }
    }

    @Test
    void aDamagedRecordIsRefusedOrCanBeWrittenAgain() throws IOException {
        ProtobufSchema schema = proto3(Protos.EVERY_TYPE);
        int accepted = 0;
        for (int round = 0; round < ROUNDS * 5; round++) {
            String json;
            try {
                json = decode(
                        schema, damage(message(schema.descriptor(List.of()), 2).toByteArray()));
            } catch (SchemaException refused) {
                assertThat(refused).hasMessageStartingWith("$");
                continue;
            }
            accepted++;
            assertThat(Json.MAPPER.readTree(decode(schema, encode(schema, json))))
                    .isEqualTo(Json.MAPPER.readTree(json));
        }
        assertThat(accepted).isBetween(1, ROUNDS * 5 - 1);
    }

    private byte[] damage(byte[] intact) {
        byte[] bytes =
                Arrays.copyOf(intact, random.nextInt(10) == 0 ? random.nextInt(intact.length + 1) : intact.length);
        for (int left = random.nextInt(1, 3); left > 0 && bytes.length > 0; left--) {
            bytes[random.nextInt(bytes.length)] =
                    random.nextInt(4) == 0 ? (byte) random.nextInt() : intact[random.nextInt(intact.length)];
        }
        return bytes;
    }

    private DynamicMessage message(Descriptor type, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        boolean entry = type.getOptions().getMapEntry();
        for (FieldDescriptor field : type.getFields()) {
            for (int left = entry ? 1 : random.nextInt(-2, 3); left > 0 && (entry || depth > 0); left--) {
                if (field.isRepeated()) {
                    message.addRepeatedField(field, value(field, depth));
                } else {
                    message.setField(field, value(field, depth));
                }
            }
        }
        return message.build();
    }

    private Object value(FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case INT -> random.nextInt() >> random.nextInt(32);
            case LONG -> random.nextLong();
            case FLOAT -> (float) random.nextGaussian();
            case DOUBLE -> Math.scalb(random.nextGaussian(), random.nextInt(-1000, 1100));
            case BOOLEAN -> random.nextBoolean();
            case STRING -> Character.toString(random.nextInt(0xD000)).repeat(random.nextInt(3));
            case BYTE_STRING -> ByteString.copyFrom(new BigInteger(40, random).toByteArray());
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(-1, 2));
            case MESSAGE -> message(field.getMessageType(), depth - 1);
        };
    }
}
