/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.encoding;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import io.sluice.http.encoding.Side;
import io.sluice.http.record.SchemaEncoder;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.schemas.Json;
import io.sluice.schemas.LimitException;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.WireFormat;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Encodes the keys and values of one request. They all see the same latest version of a subject. */
final class RequestEncoder implements SchemaEncoder {
    private static final ObjectReader JSON =
            Json.MAPPER.reader().with(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);

    private record Target(String topic, Side side) {}

    private final SchemaEncoding encoding;
    private final boolean caughtUp;
    private final long growthMax;
    private final Map<Target, TopicSchemas> targets = new HashMap<>();
    private long growth;

    /** @param growthMax how many bytes the records may have beyond their JSON: an empty object stands for all defaults */
    RequestEncoder(SchemaEncoding encoding, boolean caughtUp, long growthMax) {
        this.encoding = encoding;
        this.caughtUp = caughtUp;
        this.growthMax = growthMax;
    }

    @Override
    public byte[] encode(String topic, Side side, int id, byte[] json) {
        TopicSchemas schemas = targets.computeIfAbsent(new Target(topic, side), same -> encoding.of(topic, side));
        try {
            RegisteredSchema schema = id == LATEST
                    ? schemas.latest()
                    : schemas.find(
                            new SchemaId.Numeric(id), found -> found.parsed().codec(List.of()));
            byte[] encoded = WireFormat.encode(schema, parse(json));
            growth += encoded.length - json.length;
            if (growth > growthMax) {
                throw new LimitException(
                        "Encoding adds more than " + growthMax + " bytes to the request: send fewer records at a time",
                        SchemaLimits.DECODED_BYTES);
            }
            encoding.encoded.increment();
            return encoded;
        } catch (SchemaException refused) {
            encoding.schemas.count(refused);
            throw refused instanceof TopicSchemas.MissException && !caughtUp
                    ? Problem.of(ProblemKind.NO_LEADER, refused.getMessage() + TopicSchemas.LAGGING)
                            .asException()
                    : Problem.of(ProblemKind.REFUSED_RECORD, refused.getMessage())
                            .asException();
        }
    }

    private static JsonNode parse(byte[] json) {
        try {
            JsonNode value = JSON.readTree(json);
            if (value.isMissingNode()) {
                throw new SchemaException("It is empty, which is not valid JSON");
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new SchemaException("It " + io.sluice.http.route.Json.fault(e));
        } catch (IOException | NumberFormatException e) {
            throw new SchemaException("It is not valid JSON: " + e.getMessage());
        }
    }
}
