/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import io.sluice.http.encoding.DecodedHeaders;
import io.sluice.http.encoding.Side;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.node.produce.ProducerRecord;

/** Turns JSON into a key or value as the registry's serializers write it. For one thread at a time, which may block. */
@FunctionalInterface
public interface SchemaEncoder {
    /** In place of an id: the latest version of the topic's subject. */
    int LATEST = -1;

    SchemaEncoder NONE = (topic, side, id, json) -> {
        throw Problem.of(ProblemKind.REFUSED_RECORD, DecodedHeaders.NO_REGISTRY.error())
                .asException();
    };

    /** @throws io.sluice.http.route.ProblemException with the reason */
    byte[] encode(String topic, Side side, int id, byte[] json);

    /**
     * Replaces the JSON of a record's key or value, which is not null.
     *
     * @param place of the record in its request, for the problem
     */
    default ProducerRecord encoded(String topic, Side side, int id, ProducerRecord record, String place) {
        boolean key = side == Side.KEY;
        try {
            return new ProducerRecord(
                    record.partition(),
                    record.timestampMs(),
                    key ? encode(topic, side, id, record.key()) : record.key(),
                    key ? record.value() : encode(topic, side, id, record.value()),
                    // With this header, readers would take the new prefix for a part of the payload.
                    record.headers().stream()
                            .filter(header -> !header.key().equals(side.idHeader()))
                            .toList());
        } catch (ProblemException refused) {
            String detail = "The " + side.member() + " of record " + place + " cannot be encoded. "
                    + refused.problem().detail();
            throw Problem.of(refused.problem().kind(), ErrorProblems.sentence(detail))
                    .asException();
        }
    }
}
