/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.protobuf;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.protobuf.ProtobufCodec;
import io.sluice.sql.type.RowException;
import java.io.IOException;
import java.io.StringWriter;

/** A {@code Struct}, {@code Value} or {@code ListValue}. These contain themselves, so a column holds them as JSON text. */
final class JsonMessage {
    private static final double EXACT_MAX = 0x1p53;

    private final ProtobufCodec codec;

    JsonMessage(Descriptor type) {
        codec = new ProtobufCodec(type, SchemaLimits.DEFAULTS);
    }

    static boolean is(Descriptor type) {
        return type.getFile().getName().equals("google/protobuf/struct.proto") && type.getContainingType() == null;
    }

    String read(ByteString message) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = new WholeNumbers(Json.MAPPER.createGenerator(text))) {
            codec.decode(message.asReadOnlyByteBuffer(), out);
        } catch (IOException | SchemaException damaged) {
            throw new RowException("The data is no " + codec.descriptor().getFullName() + ": " + damaged.getMessage());
        }
        return text.toString();
    }

    byte[] write(String text) {
        try {
            return codec.encode(Json.MAPPER.readValue(text, JsonNode.class));
        } catch (IOException | NumberFormatException malformed) {
            throw new RowException(RowException.quote(text) + " is no JSON");
        } catch (SchemaException misfit) {
            throw new RowException(RowException.quote(text) + " is no "
                    + codec.descriptor().getFullName() + ": " + misfit.getMessage());
        }
    }

    /** These messages have only doubles, and the text 7.0 could not be cast to an integer. */
    private static final class WholeNumbers extends JsonGeneratorDelegate {
        WholeNumbers(JsonGenerator out) {
            super(out);
        }

        @Override
        public void writeNumber(double number) throws IOException {
            if (number == Math.rint(number) && Math.abs(number) <= EXACT_MAX) {
                super.writeNumber((long) number);
            } else {
                super.writeNumber(number);
            }
        }
    }
}
