/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.producer.ProducerStates;
import io.sluice.log.producer.Sequences;
import io.sluice.settings.value.Principal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A producer that chose its own name and the sequence numbers of its records, so that a request that is sent again after its answer was lost does not double them. The name
 * becomes a producer id that is the same on every node, without anybody being asked; what the id has written is remembered by each partition's log, which is
 * where a retry arrives wherever it was sent.
 *
 * <pre>
 *   producer id     2^62 + the first 62 bits of SHA-256("sluice producer " + name)
 *                   with an owner: of SHA-256("sluice owned producer " + length of owner + " " + owner + name)
 *   base sequence   (sequence + place of the first record) mod 2^31
 * </pre>
 *
 * @param sequence number of the first record of the request; the others follow, whatever their partitions
 */
public record IdempotentProducer(String name, long sequence, Principal owner) implements ProducerIdentity {
    /** The largest number that JavaScript counts exactly to. */
    public static final long SEQUENCE_MAX = (1L << 53) - 1;

    /** Begins the name of a producer that never uses a number for two records. */
    public static final String SINGLE_RUN_PREFIX = "sluice-single-run-";

    static final short EPOCH = 0;

    private static final int NAME_MAX = 200;
    private static final String OWNED_DOMAIN = "sluice owned producer ";
    private static final String DOMAIN = "sluice producer ";

    /** @throws IllegalArgumentException with a sentence for the client, if the name is empty or too long, or the number out of range */
    public IdempotentProducer {
        if (name.isEmpty() || name.length() > NAME_MAX) {
            throw new IllegalArgumentException(
                    "The name of a producer must have 1 to " + NAME_MAX + " characters, not " + name.length() + ".");
        }
        if (sequence < 0 || sequence > SEQUENCE_MAX) {
            throw new IllegalArgumentException("The sequence of a producer must be a whole number from 0 to "
                    + SEQUENCE_MAX + ", not " + sequence + ".");
        }
    }

    public IdempotentProducer(String name, long sequence) {
        this(name, sequence, Principal.ANONYMOUS);
    }

    /** False if its name promises that it never restarts. Then a used number is a retry, even if the log no longer has the record. */
    boolean mayRestart() {
        return !name.startsWith(SINGLE_RUN_PREFIX);
    }

    /** Each principal has its own names, so that nobody uses up the numbers of another by choosing the same name. */
    public IdempotentProducer ownedBy(Principal principal) {
        return new IdempotentProducer(name, sequence, principal);
    }

    @Override
    public void stamp(BatchBuilder batch, int inRequest, int inPartition) {
        batch.producer(id(), EPOCH, sequenceAt(inRequest));
    }

    /** As partitions know it. */
    public long id() {
        String domain =
                owner.isAnonymous() ? DOMAIN : OWNED_DOMAIN + owner.toString().length() + " " + owner;
        byte[] hash = Fingerprint.sha256().digest((domain + name).getBytes(StandardCharsets.UTF_8));
        return ProducerStates.FIRST_NAMED_ID | ByteBuffer.wrap(hash).getLong() >>> 2;
    }

    /** The sequence of a record, as partitions count. */
    int sequenceAt(int place) {
        return (int) ((sequence + place) & Integer.MAX_VALUE);
    }

    /**
     * The number after a partition's last one, as the producer counts; never below {@link #sequence}.
     *
     * @param lastSequence as partitions count; -1 for none
     */
    long after(int lastSequence) {
        if (lastSequence < 0) {
            return sequence;
        }
        long last = sequence + Sequences.difference(sequenceAt(0), lastSequence);
        return Math.max(sequence, (last < 0 ? lastSequence : last) + 1);
    }

    /** Where its records go that have no key and name no partition: always to the same one, also when they are sent again. */
    int keyless(int partitions) {
        return Math.floorMod(id(), partitions);
    }
}
