/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.producer;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Producers that a partition does not know, though they are past sequence 0, and the earliest batch that each was refused. When that one
 * comes again, nothing before it is on its way: clients send what was refused in order, the earliest first. Not thread-safe.
 */
final class Latecomers {
    /** Producers remembered; one that is forgotten here is refused once more. */
    static final int REMEMBERED_MAX = 10_000;

    private record Attempt(short epoch, int sequence, boolean refused) {}

    private final LinkedHashMap<Long, Attempt> earliest = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Attempt> eldest) {
            return size() > REMEMBERED_MAX;
        }
    };

    /** Whether the batch is the earliest that the producer has to send; if not, it is to be refused, and counts when it comes again. */
    boolean isEarliest(long producerId, short epoch, int baseSequence) {
        Attempt known = earliest.get(producerId);
        if (known != null && known.epoch() == epoch && known.sequence() == baseSequence) {
            earliest.put(producerId, new Attempt(epoch, baseSequence, true));
            return known.refused();
        }
        note(producerId, epoch, baseSequence, true);
        return false;
    }

    /** A batch may fail before its sequence is checked. Later batches must not overtake its retry. */
    void mayComeAgain(long producerId, short epoch, int baseSequence) {
        note(producerId, epoch, baseSequence, false);
    }

    private void note(long producerId, short epoch, int baseSequence, boolean refused) {
        Attempt known = earliest.get(producerId);
        if (known == null
                || epoch > known.epoch()
                || (epoch == known.epoch() && Sequences.isBefore(baseSequence, known.sequence()))) {
            earliest.put(producerId, new Attempt(epoch, baseSequence, refused));
        }
    }

    /** The partition knows the producer. */
    void arrived(long producerId) {
        if (!earliest.isEmpty()) {
            earliest.remove(producerId);
        }
    }

    /** Batches before those that were refused may be on their way again: a write has failed, or a leader's term begins. */
    void clear() {
        earliest.clear();
    }
}
