/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket.frame;

import io.sluice.http.encoding.Side;
import io.sluice.http.record.SchemaEncoder;
import io.sluice.node.produce.Acks;
import io.sluice.node.produce.IdempotentProducer;
import io.sluice.node.produce.ProducerRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * What a client may say on a socket for producing: write these.
 *
 * @param id the client's name for the frame, which its answer carries
 * @param producer null if the records have no numbers
 * @param sizeBytes of the message
 */
public record ProduceFrame(
        String id,
        String topic,
        Acks acks,
        IdempotentProducer producer,
        List<ProducerRecord> records,
        List<Unencoded> unencoded,
        int sizeBytes) {
    /** A key or value of the encoding {@code schema}, which is still JSON in the record at this place. */
    public record Unencoded(int place, Side side, int schemaId) {}

    /** The records as they are stored. */
    public List<ProducerRecord> encoded(SchemaEncoder encoder) {
        List<ProducerRecord> encoded = new ArrayList<>(records);
        for (Unencoded json : unencoded) {
            int place = json.place();
            encoded.set(
                    place,
                    encoder.encoded(topic, json.side(), json.schemaId(), encoded.get(place), Integer.toString(place)));
        }
        return encoded;
    }
}
