/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonGenerator;
import io.sluice.http.encoding.Encoding;
import io.sluice.http.record.RecordWriter;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.queues.worker.Deliveries;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Writes the records of a lease or stream. Each record has everything that is needed to acknowledge it. */
record DeliveryJson(Encoding key, Encoding value) {
    static DeliveryJson of(Exchange exchange) {
        return new DeliveryJson(exchange.query("key", Encoding.UTF8), exchange.query("value", Encoding.UTF8));
    }

    ByteString page(LeaseId lease, Optional<Deliveries> deliveries) {
        return deliveries
                .map(found -> write(lease, found, "{\"records\":[", ",", "]}\n"))
                .orElseGet(() -> ByteString.fromString("{\"records\":[]}\n"));
    }

    /** Each event ends with two line feeds, and has no other. */
    ByteString events(LeaseId lease, Deliveries deliveries) {
        return write(lease, deliveries, "data: ", "\n\ndata: ", "\n\n");
    }

    private ByteString write(LeaseId lease, Deliveries deliveries, String before, String between, String after) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < deliveries.records().size(); i++) {
            all.writeBytes((i == 0 ? before : between).getBytes(StandardCharsets.UTF_8));
            all.writeBytes(line(lease, deliveries, i));
        }
        all.writeBytes(after.getBytes(StandardCharsets.UTF_8));
        return ByteString.fromArrayUnsafe(all.toByteArray());
    }

    private byte[] line(LeaseId lease, Deliveries deliveries, int index) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = Json.MAPPER.createGenerator(bytes)) {
            out.writeStartObject();
            out.writeStringField("lease", lease.toString());
            out.writeStringField("topic", deliveries.partition().topic());
            out.writeNumberField("partition", deliveries.partition().partition());
            out.writeNumberField("count", deliveries.counts().get(index));
            out.writeNumberField("lock", deliveries.lockMs());
            new RecordWriter(out, key, value).write(deliveries.records().get(index));
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // A JSON value is copied as it is, and a line break in it would end an event.
        byte[] line = bytes.toByteArray();
        for (int i = 0; i < line.length; i++) {
            if (line[i] == '\n' || line[i] == '\r') {
                line[i] = ' ';
            }
        }
        return line;
    }
}
