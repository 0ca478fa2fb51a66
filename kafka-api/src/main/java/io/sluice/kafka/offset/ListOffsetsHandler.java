/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.offset;

import io.sluice.actors.download.Downloads;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.read.DamagedOffsets;
import io.sluice.cluster.config.ConfigResolver;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.LedPartitions;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.log.LogView.Bound;
import io.sluice.log.LogView.TimestampedOffset;
import io.sluice.log.NotCachedException;
import io.sluice.node.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ListOffsets: both ends of a log are known without reading; a timestamp is looked up in the files, on the pool for blocking
 * work, one task a request. Look-ups that need the object store are repeated together after a download has ended.
 */
final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequestData, ListOffsetsResponseData> {
    private static final Logger LOG = LoggerFactory.getLogger(ListOffsetsHandler.class);

    private static final short KEY = 2;

    /** Older versions can't say an epoch: the message class refuses to be written with one. */
    private static final short LEADER_EPOCHS = 4;

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;

    /** Applies to requests without a timeout of their own. */
    private static final String STORE_TIMEOUT = "remote.list.offsets.request.timeout.ms";

    /** Older versions don't know {@code OFFSET_NOT_AVAILABLE}. */
    private static final short NOT_AVAILABLE = 5;

    /** Special timestamps, by the version that brought them. */
    private static final Map<Long, Integer> SINCE = Map.of(
            LATEST, 1, EARLIEST, 1, MAX_TIMESTAMP, 7, EARLIEST_LOCAL, 8, LATEST_TIERED, 9, EARLIEST_PENDING_UPLOAD, 11);

    private static final long UNKNOWN = -1;

    private final LedPartitions partitions;
    private final Executor blocking;
    private final Node node;

    ListOffsetsHandler(HandlerServices services) {
        this.partitions = new LedPartitions(services.node());
        this.blocking = services.blocking();
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return KEY;
    }

    /** A look-up that has to read files. */
    private record Search(PartitionHandle handle, Bound bound, long timestamp, ListOffsetsPartitionResponse answer) {}

    @Override
    public CompletionStage<ListOffsetsResponseData> handle(RequestContext context, ListOffsetsRequestData request) {
        Bound bound = request.isolationLevel() == 1 ? Bound.LAST_STABLE_OFFSET : Bound.HIGH_WATERMARK;
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        List<Search> searches = new ArrayList<>();
        Map<String, Map<Integer, ListOffsetsPartitionResponse>> seen = new HashMap<>();
        for (ListOffsetsTopic topic : request.topics()) {
            ListOffsetsTopicResponse answer = new ListOffsetsTopicResponse().setName(topic.name());
            response.topics().add(answer);
            Map<Integer, ListOffsetsPartitionResponse> seenOfTopic =
                    seen.computeIfAbsent(topic.name(), name -> new HashMap<>());
            for (ListOffsetsPartition partition : topic.partitions()) {
                ListOffsetsPartitionResponse result =
                        new ListOffsetsPartitionResponse().setPartitionIndex(partition.partitionIndex());
                answer.partitions().add(result);
                ListOffsetsPartitionResponse twin = seenOfTopic.put(partition.partitionIndex(), result);
                if (twin == null) {
                    look(context, topic.name(), partition, bound, result, searches);
                } else {
                    refuse(twin, ErrorCode.INVALID_REQUEST);
                    refuse(result, ErrorCode.INVALID_REQUEST);
                }
            }
        }
        CompletionStage<ListOffsetsResponseData> found = searches.isEmpty()
                ? CompletableFuture.completedFuture(response)
                : search(searches, timeoutMs(request), response);
        return context.apiVersion() >= LEADER_EPOCHS ? found : found.thenApply(ListOffsetsHandler::withoutEpochs);
    }

    private long timeoutMs(ListOffsetsRequestData request) {
        return request.timeoutMs() > 0
                ? request.timeoutMs()
                : Long.parseLong(new ConfigResolver(node.settings())
                        .brokerKey(node.metadata(), STORE_TIMEOUT)
                        .value());
    }

    private static ListOffsetsResponseData withoutEpochs(ListOffsetsResponseData response) {
        response.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> partition.setLeaderEpoch((int) UNKNOWN)));
        return response;
    }

    private void look(
            RequestContext context,
            String topic,
            ListOffsetsPartition asked,
            Bound bound,
            ListOffsetsPartitionResponse answer,
            List<Search> searches) {
        long timestamp = asked.timestamp();
        if (timestamp < 0 && SINCE.getOrDefault(timestamp, Integer.MAX_VALUE) > context.apiVersion()) {
            refuse(answer, ErrorCode.UNSUPPORTED_VERSION);
            return;
        }
        LedPartitions.Found found = partitions.find(topic, asked.partitionIndex(), asked.currentLeaderEpoch());
        if (found.handle() == null) {
            refuse(answer, found.error());
            return;
        }
        LogView view = found.handle().view();
        if (timestamp != EARLIEST
                && timestamp != EARLIEST_LOCAL
                && !found.handle().knowsWhatIsCommitted(view)) {
            refuse(
                    answer,
                    context.apiVersion() >= NOT_AVAILABLE
                            ? ErrorCode.OFFSET_NOT_AVAILABLE
                            : ErrorCode.LEADER_NOT_AVAILABLE);
            return;
        }
        if (timestamp == LATEST) {
            boolean committed = bound == Bound.LAST_STABLE_OFFSET;
            answer.setOffset(committed ? view.lastStableOffset() : view.highWatermark())
                    .setLeaderEpoch(found.handle().leaderEpoch());
        } else if (timestamp >= 0 || timestamp == MAX_TIMESTAMP) {
            searches.add(new Search(found.handle(), bound, timestamp, answer));
        } else {
            long offset = boundary(view, timestamp);
            answer.setOffset(offset).setLeaderEpoch(offset == UNKNOWN ? (int) UNKNOWN : view.epochAt(offset));
        }
    }

    /** As in Kafka, the two offsets of the store are unknown until something is uploaded. */
    private static long boundary(LogView view, long timestamp) {
        long tieredEnd = view.tier().endOffset();
        if (timestamp == EARLIEST) {
            return view.logStartOffset();
        } else if (timestamp == EARLIEST_LOCAL) {
            return view.localStartOffset();
        } else if (tieredEnd == 0) {
            return UNKNOWN;
        }
        return timestamp == LATEST_TIERED ? tieredEnd - 1 : Math.max(tieredEnd, view.logStartOffset());
    }

    private CompletionStage<ListOffsetsResponseData> search(
            List<Search> open, long timeoutMs, ListOffsetsResponseData response) {
        return Downloads.retry(blocking, timeoutMs, () -> searchAll(open, response))
                .exceptionallyCompose(failure -> {
                    // The store is slow, or the pool's queue is full: a client asks again after these errors.
                    if (failure instanceof NotCachedException) {
                        open.forEach(search -> refuse(search.answer(), ErrorCode.REQUEST_TIMED_OUT));
                    } else if (failure instanceof RejectedExecutionException) {
                        open.forEach(search -> refuse(search.answer(), ErrorCode.LEADER_NOT_AVAILABLE));
                    } else {
                        return CompletableFuture.failedFuture(failure);
                    }
                    return CompletableFuture.completedFuture(response);
                });
    }

    /** Leaves those in the list that wait for a download. All of their downloads have begun then. */
    private static ListOffsetsResponseData searchAll(List<Search> open, ListOffsetsResponseData response)
            throws NotCachedException {
        List<Search> all = List.copyOf(open);
        open.clear();
        NotCachedException last = null;
        for (Search search : all) {
            try {
                search(search);
            } catch (NotCachedException download) {
                open.add(search);
                last = download;
            }
        }
        if (last != null) {
            throw last;
        }
        return response;
    }

    private static void search(Search search) throws NotCachedException {
        LogView view = search.handle().view();
        try {
            TimestampedOffset found = search.timestamp() == MAX_TIMESTAMP
                    ? view.offsetOfMaxTimestamp(search.bound())
                    : view.offsetForTimestamp(search.timestamp(), search.bound());
            if (found != null) {
                search.answer()
                        .setTimestamp(found.timestampMs())
                        .setOffset(found.offset())
                        .setLeaderEpoch(found.leaderEpoch());
            }
        } catch (NotCachedException download) {
            if (!search.handle().isClosed()) {
                throw download;
            }
            refuse(search.answer(), ErrorCode.NOT_LEADER_OR_FOLLOWER);
        } catch (IOException e) {
            if (DamagedOffsets.report(search.handle(), view.logStartOffset(), e) == null
                    && !Downloads.isDamage(e, view, view.logStartOffset())) {
                LOG.error("could not find the offset of a timestamp: timestamp={}", search.timestamp(), e);
            }
            refuse(search.answer(), ErrorCode.KAFKA_STORAGE_ERROR);
        }
    }

    private static void refuse(ListOffsetsPartitionResponse answer, ErrorCode error) {
        answer.setErrorCode(error.code())
                .setOffset(UNKNOWN)
                .setTimestamp(UNKNOWN)
                .setLeaderEpoch((int) UNKNOWN);
    }
}
