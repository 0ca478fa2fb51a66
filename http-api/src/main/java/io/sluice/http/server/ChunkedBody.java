/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.http.javadsl.model.HttpEntity.ChunkStreamPart;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import io.sluice.actors.subscription.SubscriptionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The chunked transfer coding (RFC 9112, section 7.1) for a stream that outlives the stages of Akka HTTP. A stream that
 * fails gets no last chunk, so its client knows that it is incomplete.
 */
final class ChunkedBody extends GraphStage<FlowShape<ChunkStreamPart, ByteString>> {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkedBody.class);
    private static final ByteString LINE_END = ByteString.fromString("\r\n");
    private static final ByteString LAST_CHUNK = ByteString.fromString("0\r\n\r\n");

    private final Inlet<ChunkStreamPart> in = Inlet.create("chunks.in");
    private final Outlet<ByteString> out = Outlet.create("chunks.out");
    private final FlowShape<ChunkStreamPart, ByteString> shape = FlowShape.of(in, out);

    @Override
    public FlowShape<ChunkStreamPart, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        Logic() {
            super(shape);
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPull() {
                    pull(in);
                }

                @Override
                public void onPush() {
                    ByteString data = grab(in).data();
                    if (data.isEmpty()) {
                        pull(in);
                    } else {
                        ByteString size = ByteString.fromString(Integer.toHexString(data.size()) + "\r\n");
                        push(out, size.concat(data).concat(LINE_END));
                    }
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    // An eviction is counted and logged where it is decided.
                    if (!(failure instanceof SubscriptionException)) {
                        LOG.error("A stream failed, so its connection is cut", failure);
                    }
                    failStage(failure);
                }

                @Override
                public void onUpstreamFinish() {
                    emit(out, LAST_CHUNK, Logic.this::completeStage);
                }
            });
        }
    }
}
