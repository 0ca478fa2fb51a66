/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import io.sluice.actors.share.Acknowledgement;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Acknowledgements as ShareFetch and ShareAcknowledge carry them.
 *
 * @param types one for the whole range, or one for each offset
 */
record WireBatch(long first, long last, ByteBuffer types) {
    /**
     * Joins neighbouring offsets of the same type.
     *
     * @param renewing the request's {@code IsRenewAck}
     * @param maxRanges bounds the result, which needs far more memory than the request
     * @throws IllegalArgumentException with the message for the client
     */
    static List<Acknowledgement> parse(List<WireBatch> batches, boolean renewing, int maxRanges) {
        List<Acknowledgement> parsed = new ArrayList<>();
        batches.forEach(batch -> batch.addTo(parsed, renewing, maxRanges));
        return parsed;
    }

    private void addTo(List<Acknowledgement> parsed, boolean renewing, int maxRanges) {
        if (types.limit() == 0 || (types.limit() > 1 && types.limit() != last - first + 1)) {
            throw new IllegalArgumentException(
                    "Offsets " + first + " to " + last + " need one acknowledgement type, or one for each offset.");
        }
        int from = 0;
        for (int to = 1; to <= types.limit(); to++) {
            if (to == types.limit() || types.get(to) != types.get(from)) {
                Acknowledgement.Type type = Acknowledgement.Type.of(types.get(from));
                if (type.code() > Acknowledgement.Type.RENEW.code()) {
                    throw new IllegalArgumentException("unknown acknowledgement type " + type.code());
                } else if (type == Acknowledgement.Type.RENEW && !renewing) {
                    throw new IllegalArgumentException("A request that renews locks must set IsRenewAck.");
                } else if (parsed.size() == maxRanges) {
                    throw new IllegalArgumentException(
                            "The request acknowledges too many separate ranges. Send them in parts.");
                }
                parsed.add(new Acknowledgement(first + from, to == types.limit() ? last : first + to - 1, type));
                from = to;
            }
        }
    }
}
