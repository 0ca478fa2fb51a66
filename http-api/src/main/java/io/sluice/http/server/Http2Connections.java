/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.Done;
import akka.NotUsed;
import akka.actor.ActorSystem;
import akka.http.impl.engine.http2.Http2;
import akka.http.impl.engine.http2.TelemetrySpi;
import akka.http.scaladsl.model.HttpRequest;
import akka.http.scaladsl.model.HttpResponse;
import akka.stream.scaladsl.BidiFlow;
import akka.stream.scaladsl.Flow;
import akka.stream.scaladsl.Tcp.IncomingConnection;
import akka.util.ByteString;
import java.util.concurrent.CompletionStage;

/**
 * Puts a layer between Akka's HTTP/2 and each socket. Akka's only hook there is the one for telemetry, and it creates this
 * class from its name in {@code sluice-node.conf}.
 */
public final class Http2Connections implements TelemetrySpi {
    private volatile BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> layer = BidiFlow.identity();
    private volatile CompletionStage<Done> accepting;

    /** Akka requires this signature. */
    public Http2Connections(ActorSystem unused) {}

    /** Applies to the ports that are bound afterwards. It fails if Akka has not taken the hook, so none is left without TLS. */
    static void install(ActorSystem system, BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> layer) {
        ((Http2Connections) Http2.get(system).telemetry()).layer = layer;
    }

    /** Returns the end of the stream that accepts the connections of the port that was bound last. */
    static CompletionStage<Done> accepting(ActorSystem system) {
        return ((Http2Connections) Http2.get(system).telemetry()).accepting;
    }

    @Override
    public Flow<IncomingConnection, IncomingConnection, NotUsed> serverBinding() {
        var installed = layer;
        return akka.stream.javadsl.Flow.of(IncomingConnection.class)
                .map(socket -> new IncomingConnection(
                        socket.localAddress(), socket.remoteAddress(), installed.join(socket.flow())))
                .watchTermination((nothing, ended) -> {
                    accepting = ended;
                    return nothing;
                })
                .asScala();
    }

    @Override
    public BidiFlow<HttpResponse, HttpResponse, HttpRequest, HttpRequest, NotUsed> serverConnection() {
        return BidiFlow.identity();
    }

    @Override
    public BidiFlow<HttpRequest, HttpRequest, HttpResponse, HttpResponse, NotUsed> client() {
        return BidiFlow.identity();
    }
}
