/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import io.sluice.actors.subscription.AnswerMemory;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.http.query.QuerySource;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Caller;
import io.sluice.http.socket.frame.FrameCodec;
import io.sluice.queues.worker.Queues;

/** A connection that has become a WebSocket: bytes of the wire in, bytes of the wire out. */
final class SocketStage extends GraphStage<FlowShape<ByteString, ByteString>> {
    private final Inlet<ByteString> in = Inlet.create("socket.in");
    private final Outlet<ByteString> out = Outlet.create("socket.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);

    private final Subscriptions subscriptions;
    private final Queues queues;
    private final QuerySource queries;
    private final AnswerMemory memory;
    private final SchemaRecords schemas;
    private final Sockets sockets;
    private final FrameCodec codec;
    private final Caller caller;

    SocketStage(
            Subscriptions subscriptions,
            Queues queues,
            QuerySource queries,
            AnswerMemory memory,
            SchemaRecords schemas,
            Sockets sockets,
            FrameCodec codec,
            Caller caller) {
        this.subscriptions = subscriptions;
        this.queues = queues;
        this.queries = queries;
        this.memory = memory;
        this.schemas = schemas;
        this.sockets = sockets;
        this.codec = codec;
        this.caller = caller;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new SocketLogic(shape, subscriptions, queues, queries, memory, schemas, sockets, codec, caller);
    }
}
