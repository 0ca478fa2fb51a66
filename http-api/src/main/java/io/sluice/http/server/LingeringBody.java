/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.RequestEntity;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.javadsl.Source;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import io.sluice.http.route.Bodies;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Discards the rest of a body that its reader has cancelled. Akka HTTP would reset the connection 100 ms after the
 * cancellation, or a stream of HTTP/2 at once, and the client would not get the answer that says why.
 */
final class LingeringBody extends GraphStage<FlowShape<ByteString, ByteString>> {
    /** This is longer than the longest {@code timeout} of a request. In HTTP/1.1, the answer ends the body earlier. */
    private static final Duration CANCEL_AFTER = Duration.ofMinutes(6);

    private final Inlet<ByteString> in = Inlet.create("body.in");
    private final Outlet<ByteString> out = Outlet.create("body.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);

    private LingeringBody() {}

    static HttpRequest around(HttpRequest request) {
        RequestEntity body = request.entity();
        if (body.isStrict()) {
            return request;
        }
        Source<ByteString, ?> bytes = body.getDataBytes().via(new LingeringBody());
        OptionalLong length = body.getContentLengthOption();
        return request.withEntity(
                length.isPresent()
                        ? HttpEntities.create(body.getContentType(), length.getAsLong(), bytes)
                        : HttpEntities.createChunked(body.getContentType(), bytes));
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        private long discarded;

        Logic() {
            super(shape);
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPush() {
                    if (isClosed(out)) {
                        discarded += grab(in).size();
                        discardMore();
                    } else {
                        push(out, grab(in));
                    }
                }

                @Override
                public void onPull() {
                    pull(in);
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    scheduleOnce("cancel", CANCEL_AFTER);
                    discardMore();
                }
            });
        }

        private void discardMore() {
            if (discarded < Bodies.DISCARDED_MAX && !hasBeenPulled(in)) {
                tryPull(in);
            }
        }

        @Override
        public void onTimer(Object key) {
            completeStage();
        }
    }
}
