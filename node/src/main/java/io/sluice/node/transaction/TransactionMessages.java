/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionRequest.Add;
import io.sluice.actors.transaction.TransactionRequest.Describe;
import io.sluice.actors.transaction.TransactionRequest.End;
import io.sluice.actors.transaction.TransactionRequest.Init;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.actors.transaction.TransactionResponse.Added;
import io.sluice.actors.transaction.TransactionResponse.Described;
import io.sluice.actors.transaction.TransactionResponse.Producer;
import io.sluice.actors.transaction.TransactionState;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The binary form of requests to a transaction coordinator on another node, and of the responses.
 *
 * <pre>
 *   request    i8 version (0), string transactionalId, i8 type, fields     response   i16 error, fields
 *
 *   1 Init     i32 timeoutMs, producer                  producer
 *   2 Add      producer, partitions, i8 verifyOnly      i32 coordinatorEpoch, i64 transactionNumber, i8 began, partitions missing
 *   3 End      producer, i8 commit, i8 bumpEpoch        producer
 *   4 Describe                                          string state, producer, i32 timeoutMs, i64 startTimeMs, partitions
 *
 *   producer     i64 id, i16 epoch
 *   partitions   list of (uuid topicId, string topic, list of i32)
 * </pre>
 *
 * <p>A response has the version of its request. Decoding throws a {@link MetadataFormatException} for anything else.
 */
final class TransactionMessages {
    private static final byte VERSION = 0;
    private static final byte INIT = 1;
    private static final byte ADD = 2;
    private static final byte END = 3;
    private static final byte DESCRIBE = 4;

    private TransactionMessages() {}

    static byte[] encode(TransactionRequest<?> request) {
        ByteWriter out = new ByteWriter().i8(VERSION).string(request.transactionalId());
        if (request instanceof Init init) {
            out.i8(INIT).i32(init.timeoutMs()).i64(init.producerId()).i16(init.producerEpoch());
        } else if (request instanceof Add add) {
            out.i8(ADD).i64(add.producerId()).i16(add.producerEpoch());
            writePartitions(out, add.partitions());
            out.i8(add.verifyOnly() ? 1 : 0);
        } else if (request instanceof End end) {
            out.i8(END).i64(end.producerId()).i16(end.producerEpoch());
            out.i8(end.commit() ? 1 : 0).i8(end.bumpEpoch() ? 1 : 0);
        } else {
            out.i8(DESCRIBE);
        }
        return out.toBytes();
    }

    static TransactionRequest<?> decode(byte[] bytes) {
        return ByteReader.readAll(bytes, TransactionMessages::readRequest);
    }

    private static TransactionRequest<?> readRequest(ByteReader in) {
        byte version = in.i8();
        if (version != VERSION) {
            throw new MetadataFormatException("unknown request version " + version);
        }
        String id = in.string();
        byte type = in.i8();
        return switch (type) {
            case INIT -> new Init(id, in.i32(), in.i64(), in.i16());
            case ADD -> new Add(id, in.i64(), in.i16(), readPartitions(in), in.i8() != 0);
            case END -> new End(id, in.i64(), in.i16(), in.i8() != 0, in.i8() != 0);
            case DESCRIBE -> new Describe(id);
            default -> throw new MetadataFormatException("unknown request type " + type);
        };
    }

    static byte[] encodeResponse(TransactionResponse response) {
        ByteWriter out = new ByteWriter().i16(response.error().code());
        if (response instanceof Producer producer) {
            out.i64(producer.producerId()).i16(producer.producerEpoch());
        } else if (response instanceof Added added) {
            out.i32(added.coordinatorEpoch()).i64(added.transactionNumber()).i8(added.began() ? 1 : 0);
            writePartitions(out, added.missing());
        } else {
            Described described = (Described) response;
            out.string(described.state().name()).i64(described.producerId()).i16(described.producerEpoch());
            out.i32(described.timeoutMs()).i64(described.startTimeMs());
            writePartitions(out, described.partitions());
        }
        return out.toBytes();
    }

    static TransactionResponse decodeResponse(TransactionRequest<?> request, byte[] bytes) {
        return ByteReader.readAll(bytes, in -> {
            ErrorCode error = ErrorCode.of(in.i16());
            if (request instanceof Add) {
                return new Added(error, in.i32(), in.i64(), in.i8() != 0, Set.copyOf(readPartitions(in)));
            } else if (request instanceof Describe) {
                return new Described(
                        error,
                        TransactionState.valueOf(in.string()),
                        in.i64(),
                        in.i16(),
                        in.i32(),
                        in.i64(),
                        readPartitions(in));
            }
            return new Producer(error, in.i64(), in.i16());
        });
    }

    private static void writePartitions(ByteWriter out, Collection<TopicPartition> partitions) {
        Map<UUID, List<TopicPartition>> topics = partitions.stream()
                .collect(Collectors.groupingBy(TopicPartition::topicId, LinkedHashMap::new, Collectors.toList()));
        out.i32(topics.size());
        topics.forEach((id, ofTopic) ->
                out.uuid(id).string(ofTopic.get(0).topic()).list(ofTopic, (list, one) -> list.i32(one.partition())));
    }

    private static List<TopicPartition> readPartitions(ByteReader in) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (int topics = in.count(); topics > 0; topics--) {
            UUID id = in.uuid();
            String name = in.string();
            partitions.addAll(in.list(list -> new TopicPartition(id, name, list.i32())));
        }
        return partitions;
    }
}
