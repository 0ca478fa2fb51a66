/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.query;

import akka.NotUsed;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.javadsl.Flow;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import io.sluice.actors.subscription.AnswerMemory;
import io.sluice.http.route.Peer;

/**
 * The last stage of a lookup's answer. It counts the rows against the budget of the node's readers until the connection has
 * taken them, and cuts the connection of a reader that has stalled while others need its place.
 */
public final class HeldRows extends GraphStage<FlowShape<ByteString, ByteString>> {
    /** The connection still holds its last pieces when this stage has ended, so they are small. */
    private static final int PIECE_BYTES = 16 << 10;

    private final Inlet<ByteString> in = Inlet.create("rows.in");
    private final Outlet<ByteString> out = Outlet.create("rows.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final AnswerMemory memory;
    private final Peer peer;

    private HeldRows(AnswerMemory memory, Peer peer) {
        this.memory = memory;
        this.peer = peer;
    }

    /** A live query passes unchanged, because its subscription is counted. */
    public static Flow<ByteString, ByteString, NotUsed> of(QueryEvent.Columns columns, AnswerMemory memory, Peer peer) {
        return columns.run().isEmpty() ? Flow.fromGraph(new HeldRows(memory, peer)) : Flow.create();
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        private final AnswerMemory.Hold hold = memory.new Hold(peer::cut);
        private ByteString rest = ByteString.emptyByteString();

        Logic() {
            super(shape);
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPull() {
                    if (rest.nonEmpty()) {
                        hold.moved();
                        pushPiece();
                    } else {
                        // A reader that waits for the process has not stalled.
                        hold.release();
                        pull(in);
                    }
                }

                @Override
                public void onPush() {
                    rest = grab(in);
                    hold.takeRows(rest.size());
                    pushPiece();
                }

                @Override
                public void onUpstreamFinish() {
                    if (rest.isEmpty()) {
                        completeStage();
                    }
                }
            });
        }

        private void pushPiece() {
            // A slice would keep all the rows in memory.
            push(out, rest.take(PIECE_BYTES).compact());
            rest = rest.drop(PIECE_BYTES);
            if (rest.isEmpty() && isClosed(in)) {
                completeStage();
            }
        }

        @Override
        public void postStop() {
            hold.release();
        }
    }
}
