/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.Done;
import akka.http.impl.engine.server.UpgradeToOtherProtocolResponseHeader;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpProtocols;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.Connection;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.stage.AbstractInHandler;
import akka.stream.stage.AbstractOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.util.ByteString;
import io.sluice.http.auth.ClientCertificate;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Peer;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.stream.EventSources;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * HTTP over one {@link Line}: hands over its requests one at a time, and counts it as long as it is there. A connection that is one too many is told so in
 * answer to its first request, and closed. Backpressure: the next request is asked for when the response to the one before has been taken.
 */
final class ConnectionStage extends GraphStage<FlowShape<HttpRequest, HttpResponse>> {
    private static final Set<String> STREAMS = Set.of("text/event-stream", "application/x-ndjson");

    private final Inlet<HttpRequest> in = Inlet.create("requests");
    private final Outlet<HttpResponse> out = Outlet.create("responses");
    private final FlowShape<HttpRequest, HttpResponse> shape = FlowShape.of(in, out);
    private final Admission admission;
    private final ForeignPages pages;
    private final BiFunction<Peer, HttpRequest, CompletionStage<HttpResponse>> handler;

    /**
     * @param pages may read why a connection was refused
     * @param handler never fails
     */
    ConnectionStage(
            Admission admission,
            ForeignPages pages,
            BiFunction<Peer, HttpRequest, CompletionStage<HttpResponse>> handler) {
        this.admission = admission;
        this.pages = pages;
        this.handler = handler;
    }

    @Override
    public FlowShape<HttpRequest, HttpResponse> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic(inherited
                .getAttribute(Line.On.class)
                .orElseThrow(() -> new IllegalStateException("not on a line"))
                .line());
    }

    private final class Logic extends GraphStageLogic {
        private final Guest guest = new Guest();
        private final Line line;
        private AsyncCallback<Runnable> answered;
        private AsyncCallback<Throwable> failed;
        private InetAddress address;
        private String refusal;
        private boolean busy;
        private boolean lastRequest;
        private boolean finishing;
        private boolean streaming;

        Logic(Line line) {
            super(shape);
            this.line = line;
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    take(grab(in));
                }

                @Override
                public void onUpstreamFinish() {
                    lastRequest = true;
                    if (!busy) {
                        completeStage();
                    } else {
                        guest.leave();
                    }
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    if (!lastRequest) {
                        pull(in);
                    }
                }
            });
        }

        @Override
        public void preStart() {
            answered = createAsyncCallback(Runnable::run);
            failed = createAsyncCallback(this::failStage);
            refusal = admission.enter();
            AsyncCallback<Done> finish = createAsyncCallback(done -> finish());
            line.onFinish(() -> finish.invoke(Done.getInstance()));
            guest.onCut(line::cut);
            line.keepOpenWhile(guest::isAwaitingAnswer);
        }

        private void finish() {
            finishing = true;
            lastRequest = true;
            if (!busy) {
                completeStage();
            }
        }

        @Override
        public void postStop() {
            if (!streaming) {
                admission.leave(address);
                guest.close();
            }
        }

        private void take(HttpRequest request) {
            if (address == null && refusal == null) {
                address = line.address();
                refusal = admission.enter(address);
            }
            busy = true;
            if (refusal != null) {
                refuse(request);
            } else {
                HttpRequest known = request.addAttribute(AttributeKeys.remoteAddress, RemoteAddress.create(address));
                HttpRequest certified = line.certificate()
                        .map(certificate -> known.addAttribute(ClientCertificate.KEY, certificate))
                        .orElse(known);
                if (request.entity().isStrict()) {
                    guest.awaitsAnswer();
                }
                handler.apply(guest, certified)
                        .thenAccept(response -> answered.invoke(() -> send(certified, response)))
                        .exceptionally(failure -> {
                            failed.invoke(failure);
                            return null;
                        });
            }
        }

        private void refuse(HttpRequest request) {
            lastRequest = true;
            HttpResponse answer = Answers.problem(
                    Problem.of(ProblemKind.BUSY, refusal), request.getUri().path());
            send(request, closing(pages.allow(request, EventSources.keep(request, answer))));
        }

        private void send(HttpRequest request, HttpResponse response) {
            busy = false;
            guest.answered();
            if (finishing) {
                push(out, closing(response));
            } else if (response.status().equals(StatusCodes.SWITCHING_PROTOCOLS)) {
                push(out, switched(response));
            } else if (!lastRequest && isStream(request, response)) {
                push(out, streamed(request, response));
            } else {
                push(out, admission.isCrowded() ? closing(response) : response);
            }
            if (lastRequest) {
                completeStage();
            }
        }

        /** Akka HTTP would switch the protocol by itself if its header was left. */
        private HttpResponse switched(HttpResponse response) {
            List<HttpHeader> headers = new ArrayList<>();
            for (HttpHeader header : response.getHeaders()) {
                if (header instanceof UpgradeToOtherProtocolResponseHeader upgrade) {
                    line.becomes(response.status().intValue(), upgrade.handler());
                } else {
                    headers.add(header);
                }
            }
            return response.withHeaders(headers);
        }

        /** Akka HTTP writes only the head. */
        private HttpResponse streamed(HttpRequest request, HttpResponse response) {
            Source<ByteString, ?> body = request.protocol().equals(HttpProtocols.HTTP_1_1)
                    ? ((HttpEntity.Chunked) response.entity()).getChunks().via(new ChunkedBody())
                    : response.entity().getDataBytes();
            // A body that another actor produces would otherwise be fetched 16 elements ahead.
            line.becomes(
                    response.status().intValue(),
                    Flow.<ByteString, ByteString>fromSinkAndSource(Sink.cancelled(), body)
                            .addAttributes(Attributes.inputBuffer(1, 1)));
            line.onClose(both(admission.becameStream(address), guest));
            streaming = true;
            return closing(response)
                    .withEntity(HttpEntities.createChunked(response.entity().getContentType(), Source.never()));
        }
    }

    /** This is static, because a lambda of the logic would keep the stages of HTTP in memory. */
    private static Runnable both(Runnable leave, Guest guest) {
        return () -> {
            leave.run();
            guest.close();
        };
    }

    private static boolean isStream(HttpRequest request, HttpResponse response) {
        return response.entity().isChunked()
                && request.method().equals(HttpMethods.GET)
                && request.entity().isStrict()
                && STREAMS.contains(
                        response.entity().getContentType().mediaType().toString());
    }

    private static HttpResponse closing(HttpResponse response) {
        return response.removeHeader("Connection").addHeader(Connection.create("close"));
    }
}
