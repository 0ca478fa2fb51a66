/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.FileRegion;
import io.netty.util.ReferenceCounted;
import io.sluice.kafka.api.Response;
import io.sluice.kafka.api.ResponseOutput;
import java.util.ArrayList;
import java.util.List;

/** A response that a worker has written ahead of its turn. The network thread only passes its parts to the socket. */
final class EncodedResponse implements Response, ResponseOutput {
    private final ByteBufAllocator allocator;
    private final List<ReferenceCounted> parts = new ArrayList<>();
    private Throwable failure;
    private Runnable sent = () -> {};
    private Runnable discarded = () -> {};

    private EncodedResponse(ByteBufAllocator allocator) {
        this.allocator = allocator;
    }

    /** A failure is kept for {@link #writeTo}, where the connection deals with it as with that of any response. */
    static EncodedResponse of(Response response, ByteBufAllocator allocator) {
        EncodedResponse encoded = new EncodedResponse(allocator);
        try {
            response.writeTo(encoded);
        } catch (RuntimeException | Error e) {
            encoded.failure = e;
        }
        return encoded;
    }

    @Override
    public ByteBuf allocate(int bytes) {
        return allocator.directBuffer(bytes, bytes);
    }

    @Override
    public void write(ByteBuf bytes) {
        parts.add(bytes);
    }

    @Override
    public void write(FileRegion region) {
        parts.add(region);
    }

    @Override
    public void whenDecided(Runnable sent, Runnable discarded) {
        this.sent = sent;
        this.discarded = discarded;
    }

    @Override
    public void writeTo(ResponseOutput output) {
        if (failure != null) {
            discard();
            throw new IllegalStateException(failure);
        }
        sent.run();
        for (ReferenceCounted part : parts) {
            if (part instanceof ByteBuf bytes) {
                output.write(bytes);
            } else {
                output.write((FileRegion) part);
            }
        }
    }

    @Override
    public void discard() {
        parts.forEach(ReferenceCounted::release);
        discarded.run();
    }
}
