/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.security;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * One connection that sends prepared requests and checks only the error code and size of each response. It uses BoringSSL, so that on a
 * small machine the broker sets the pace and not the client.
 */
public final class WireClient extends SimpleChannelInboundHandler<ByteBuf> implements AutoCloseable {
    private static final int HEAD_BYTES = 128;
    private static final short PRODUCE_VERSION = 7;
    private static final short FETCH_VERSION = 4;

    /**
     * @param errorAt the position of the error code in the response
     * @param responseBytesMin a shorter response fails the run
     */
    public record Request(ByteBuf frame, int errorAt, int responseBytesMin) {}

    private final ByteBuf head = Unpooled.buffer(HEAD_BYTES, HEAD_BYTES);
    private final Channel channel;
    private int received;
    private List<Request> requests;
    private int sent;
    private int answered;
    private CompletableFuture<Void> done = new CompletableFuture<>();

    public WireClient(EventLoopGroup loops, int port, Optional<SslContext> tls) {
        channel = new Bootstrap()
                .group(loops)
                .channel(EpollSocketChannel.class)
                .handler(this)
                .connect("127.0.0.1", port)
                .syncUninterruptibly()
                .channel();
        // An engine without a host name resumes no session, so each connection has a full handshake.
        tls.ifPresent(context ->
                channel.eventLoop().execute(() -> channel.pipeline().addFirst(context.newHandler(channel.alloc()))));
    }

    public static EventLoopGroup loops(int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory("load", true), EpollIoHandler.newFactory());
    }

    public static MemoryRecords batch(int records, byte[] value) {
        return MemoryRecords.withRecords(
                Compression.NONE,
                Collections.nCopies(records, new SimpleRecord(System.currentTimeMillis(), value))
                        .toArray(SimpleRecord[]::new));
    }

    public static Request produce(TopicPartition partition, MemoryRecords batch) {
        var data = new ProduceRequestData.PartitionProduceData()
                .setIndex(partition.partition())
                .setRecords(batch);
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(partition.topic())
                        .setPartitionData(List.of(data)));
        return new Request(frame(request, PRODUCE_VERSION), errorAt(partition), 0);
    }

    public static Request fetch(TopicPartition partition, long offset, int bytes, int waitMs) {
        var data = new FetchRequestData.FetchPartition()
                .setPartition(partition.partition())
                .setFetchOffset(offset)
                .setPartitionMaxBytes(bytes);
        FetchRequestData request = new FetchRequestData()
                .setMaxWaitMs(waitMs)
                .setMinBytes(1)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(partition.topic())
                        .setPartitions(List.of(data))));
        return new Request(frame(request, FETCH_VERSION), errorAt(partition) + Integer.BYTES, bytes);
    }

    /** Before it: length, correlation id, number of topics, name, number of partitions and index. Fetch also has the throttle time. */
    private static int errorAt(TopicPartition partition) {
        return 5 * Integer.BYTES + Short.BYTES + partition.topic().length();
    }

    private static ByteBuf frame(ApiMessage request, short version) {
        RequestHeaderData fields =
                new RequestHeaderData().setRequestApiKey(request.apiKey()).setRequestApiVersion(version);
        ByteBuffer header = MessageUtil.toByteBufferAccessor(fields, (short) 1).buffer();
        ByteBuffer body = MessageUtil.toByteBufferAccessor(request, version).buffer();
        int length = header.remaining() + body.remaining();
        return Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(Integer.BYTES + length)
                .putInt(length)
                .put(header)
                .put(body)
                .flip());
    }

    /** Sends all requests, with at most {@code inFlight} unanswered. */
    public CompletableFuture<Void> run(List<Request> all, int inFlight) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        channel.eventLoop().execute(() -> {
            requests = all;
            done = result;
            sent = 0;
            answered = 0;
            for (int i = 0; i < inFlight; i++) {
                sendNext();
            }
        });
        return result;
    }

    private void sendNext() {
        if (sent < requests.size()) {
            var unused = channel.writeAndFlush(requests.get(sent++).frame().retainedSlice(), channel.voidPromise());
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf bytes) {
        while (bytes.isReadable()) {
            int total = Integer.BYTES + (received < Integer.BYTES ? 0 : head.getInt(0));
            int count = Math.min(total - received, bytes.readableBytes());
            head.writeBytes(bytes, bytes.readerIndex(), Math.min(count, head.writableBytes()));
            bytes.skipBytes(count);
            received += count;
            if (received == total && total > Integer.BYTES) {
                onResponse();
            }
        }
    }

    private void onResponse() {
        Request request = requests.get(answered++);
        short error = head.getShort(request.errorAt());
        if (error != 0 || received < request.responseBytesMin()) {
            throw new IllegalStateException("error " + error + " in a response of " + received + " bytes");
        }
        head.clear();
        received = 0;
        sendNext();
        if (answered == requests.size()) {
            done.complete(null);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        done.completeExceptionally(cause);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        done.completeExceptionally(new IOException("the broker closed the connection"));
    }

    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
    }
}
