/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.FileRegion;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import io.sluice.kafka.api.ResponseOutput;
import io.sluice.kafka.api.SliceWriter;
import io.sluice.kafka.testing.FakeSlice;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The TLS handler is replaced by one that takes a piece only when the test says so. */
class SecureOutputTest implements ResponseOutput {
    private final byte[] records = new byte[3_000_000];
    private final AtomicInteger openSlices = new AtomicInteger();
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final Deque<ChannelPromise> untaken = new ArrayDeque<>();
    private final EmbeddedChannel channel = new EmbeddedChannel(
            new ChannelOutboundHandlerAdapter() {
                @Override
                public void write(ChannelHandlerContext ctx, Object piece, ChannelPromise promise) {
                    sent.writeBytes(ByteBufUtil.getBytes((ByteBuf) piece));
                    ReferenceCountUtil.release(piece);
                    untaken.add(promise);
                }
            },
            new SecureOutput());
    private FileChannel file;

    @BeforeEach
    void writeFile(@TempDir Path folder) throws IOException {
        new Random(1).nextBytes(records);
        file = FileChannel.open(Files.write(folder.resolve("log"), records));
    }

    @AfterEach
    void closingReleasesAllSlices() throws IOException {
        channel.finishAndReleaseAll();
        file.close();
        assertThat(openSlices).hasValue(0);
    }

    private void respond(int position, int length) {
        SliceWriter writer = new SliceWriter(this, 8);
        writer.buffer().writeInt(1);
        writer.slice(new FakeSlice(file, position, length, 0, Long.MAX_VALUE, openSlices));
        writer.buffer().writeInt(2);
        writer.finish();
        channel.flush();
    }

    private void takeAll() {
        while (!untaken.isEmpty()) {
            untaken.remove().trySuccess();
            channel.runPendingTasks();
        }
    }

    @Test
    void aReaderThatTakesNothingHoldsOnePieceOfAGigabyte() {
        for (int i = 0; i < 360; i++) {
            respond(0, records.length);
        }

        assertThat(sent.size()).isEqualTo(SecureOutput.PIECE_BYTES);
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                20_000,
                SecureOutput.PIECE_BYTES - 8,
                SecureOutput.PIECE_BYTES - 6,
                SecureOutput.PIECE_BYTES - 4,
                2_000_000
            })
    void buffersAndSlicesKeepTheirOrder(int length) {
        ByteBuffer expected = ByteBuffer.allocate(3 * (length + 8));
        for (int position = 0; position < 3; position++) {
            respond(position, length);
            expected.putInt(1).put(records, position, length).putInt(2);
        }

        takeAll();

        assertThat(ByteBuffer.wrap(sent.toByteArray())).isEqualTo(expected.flip());
        assertThat(openSlices).hasValue(0);
    }

    @Test
    void theChannelIsNotWritableWhileManyBuffersWait() {
        write(Unpooled.wrappedBuffer(records));
        channel.flush();
        assertThat(channel.isWritable()).isFalse();

        takeAll();

        assertThat(channel.isWritable()).isTrue();
    }

    @Test
    void nothingIsSentAfterAReadError() {
        respond(records.length - 10, 20_000);
        respond(0, 20_000);

        assertThatThrownBy(channel::checkException).hasMessageContaining("too short");
        assertThat(sent.size()).isZero();
    }

    @Override
    public ByteBuf allocate(int bytes) {
        return Unpooled.buffer(bytes);
    }

    @Override
    public void write(ByteBuf bytes) {
        var unused = channel.write(bytes);
    }

    @Override
    public void write(FileRegion region) {
        var unused = channel.write(region);
    }
}
