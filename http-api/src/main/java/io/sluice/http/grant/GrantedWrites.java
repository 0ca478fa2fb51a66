/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.encoding.Side;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Grant;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.batch.Record;
import io.sluice.node.produce.IdempotentProducer;
import io.sluice.node.produce.ProducerRecord;
import io.sluice.node.produce.RecordProducer;
import io.sluice.security.quota.QuotaType;
import io.sluice.settings.value.Principal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a grant lets its holder write. A refusal is a {@link io.sluice.http.route.ProblemException}. Nothing changes for a
 * client without a grant.
 */
public final class GrantedWrites {
    /** With the id of a schema in a header, readers would decode the key as another one. */
    private static final Set<String> RESERVED_HEADERS = Set.of(Grant.SUBJECT_HEADER, Side.KEY.idHeader());

    /** An empty record takes three bytes of a request, and its key and subject may take a hundred times as many. */
    private static final int MAX_ADDED_BYTES = 4 << 20;

    private GrantedWrites() {}

    /** The topic of a name, if the client may write to it. The grant comes first, so a refusal reveals no topic. */
    public static TopicInfo topic(Caller caller, RecordProducer producer, String name) {
        String allowed = entry(caller, name).map(Grant.Write::topic).orElse(name);
        return producer.writable(caller.access(), caller.action(), allowed);
    }

    /** Each subject has its own names of producers, so it can neither use up nor compare the records of another. */
    public static Principal producerOwner(Caller caller) {
        Principal login = caller.identity().principal();
        return caller.grant()
                .map(grant -> new Principal("Subject", grant.subject().length() + " " + grant.subject() + login))
                .orElse(login);
    }

    /**
     * Checks records in the form in which they are stored, and adds the subject to each.
     *
     * @param named counts against the subject's limit; null if the producer has no name
     */
    public static List<ProducerRecord> records(
            Caller caller, TopicInfo topic, List<ProducerRecord> records, IdempotentProducer named) {
        Grant.Write write = entry(caller, topic.name()).orElse(null);
        if (write == null) {
            return records;
        }
        byte[] granted = write.key().getBytes(UTF_8);
        byte[] subject = caller.grant().orElseThrow().subject().getBytes(UTF_8);
        chargeAdded(caller, records, Grant.SUBJECT_HEADER.length() + subject.length, granted.length);
        List<ProducerRecord> marked = new ArrayList<>(records.size());
        for (ProducerRecord record : records) {
            byte[] key = record.key() == null && !write.isPrefix() ? granted : record.key();
            if (write.isPrefix() ? !startsWith(key, granted) : !Arrays.equals(key, granted)) {
                throw caller.forbidden(
                        "The grant allows only " + (write.isPrefix() ? "keys that start with " : "the key ")
                                + Problem.quoted(write.key()) + ", as plain text, in the topic " + topic.name() + ".");
            }
            requireNothingReserved(caller, record);
            List<Record.Header> headers = new ArrayList<>(record.headers());
            headers.add(new Record.Header(Grant.SUBJECT_HEADER, ByteBuffer.wrap(subject)));
            marked.add(new ProducerRecord(record.partition(), record.timestampMs(), key, record.value(), headers));
        }
        if (named != null) {
            caller.subject().orElseThrow().useProducer(named.id());
        }
        return marked;
    }

    private static void chargeAdded(Caller caller, List<ProducerRecord> records, int headerBytes, int keyBytes) {
        long added = records.stream()
                .mapToLong(record -> headerBytes + (record.key() == null ? keyBytes : 0L))
                .sum();
        if (added > MAX_ADDED_BYTES) {
            throw Problem.of(
                            ProblemKind.TOO_LARGE,
                            "The grant's key and subject would add more than " + MAX_ADDED_BYTES
                                    + " bytes to these records: send fewer at once.")
                    .asException();
        }
        caller.charge(QuotaType.PRODUCE, added);
    }

    /** Empty for a client without a grant. */
    private static Optional<Grant.Write> entry(Caller caller, String topic) {
        return caller.grant()
                .map(grant -> grant.write(topic)
                        .orElseThrow(() -> caller.forbidden(
                                "The grant does not allow WRITE on the topic " + Problem.quoted(topic) + ".")));
    }

    private static boolean startsWith(byte[] key, byte[] prefix) {
        return key != null
                && key.length >= prefix.length
                && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    private static void requireNothingReserved(Caller caller, ProducerRecord record) {
        if (record.partition() != ProducerRecord.ANY_PARTITION || record.timestampMs() != ProducerRecord.NOW) {
            throw caller.forbidden("With a grant, a record cannot choose its partition or timestamp.");
        }
        for (Record.Header header : record.headers()) {
            if (RESERVED_HEADERS.contains(header.key())) {
                throw caller.forbidden("With a grant, a record cannot have the header " + header.key() + ".");
            }
        }
    }
}
