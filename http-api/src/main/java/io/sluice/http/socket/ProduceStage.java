/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Caller;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.socket.frame.FrameCodec;
import io.sluice.node.produce.RecordProducer;
import java.util.concurrent.Executor;

/** A connection that has become a WebSocket for producing: bytes of the wire in, bytes of the wire out. */
final class ProduceStage extends GraphStage<FlowShape<ByteString, ByteString>> {
    private final Inlet<ByteString> in = Inlet.create("produce.in");
    private final Outlet<ByteString> out = Outlet.create("produce.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);

    private final RecordProducer producer;
    private final SchemaRecords schemas;
    private final MemoryBudget memory;
    private final Executor blocking;
    private final Sockets sockets;
    private final FrameCodec codec;
    private final Caller caller;

    ProduceStage(
            RecordProducer producer,
            SchemaRecords schemas,
            MemoryBudget memory,
            Executor blocking,
            Sockets sockets,
            FrameCodec codec,
            Caller caller) {
        this.producer = producer;
        this.schemas = schemas;
        this.memory = memory;
        this.blocking = blocking;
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
        return new ProduceLogic(shape, producer, schemas, memory, blocking, sockets, codec, caller);
    }
}
