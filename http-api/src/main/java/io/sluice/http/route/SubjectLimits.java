/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.KillSwitches;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.sluice.http.route.Endpoint.Handler;
import io.sluice.http.route.Subject.Limit;
import io.sluice.security.quota.QuotaType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Counts a request with a grant against the limits of its subject, until it is answered or its stream has ended. */
public final class SubjectLimits {
    private SubjectLimits() {}

    public static Handler connection(Handler handler) {
        return counted(Limit.CONNECTIONS, handler);
    }

    public static Handler subscription(Handler handler) {
        return counted(Limit.SUBSCRIPTIONS, exchange -> {
            // A stream pauses only after its first records, so reconnecting would get around the rate.
            exchange.caller().subject().ifPresent(subject -> subject.requireQuota(QuotaType.FETCH));
            return handler.handle(exchange);
        });
    }

    /** Also counts the bytes of an answer that is not a stream. */
    public static Handler query(Handler handler) {
        return subscription(counted(
                Limit.QUERIES,
                exchange -> handler.handle(exchange).thenApply(response -> {
                    long bytes = response.entity().getContentLengthOption().orElse(0);
                    exchange.caller().subject().ifPresent(subject -> subject.charge(QuotaType.FETCH, bytes));
                    return response;
                })));
    }

    private static Handler counted(Limit limit, Handler handler) {
        return exchange -> {
            Subject subject = exchange.caller().subject().orElse(null);
            if (subject == null) {
                return handler.handle(exchange);
            }
            Runnable release = subject.acquire(limit);
            return CompletableFuture.completedFuture(exchange.serving(subject))
                    .thenCompose(handler::handle)
                    .whenComplete((response, failure) -> {
                        if (failure != null || !response.entity().isChunked()) {
                            release.run();
                        }
                    })
                    .thenApply(response -> response.entity().isChunked()
                            ? streamed(response, exchange.peer(), release, () -> subject.acquire(limit))
                            : response);
        };
    }

    /** A client that has left may never start the stream. One that has closed only its own direction still does. */
    private static HttpResponse streamed(
            HttpResponse response, Peer peer, Runnable release, Supplier<Runnable> acquire) {
        AtomicBoolean claimed = new AtomicBoolean();
        Runnable forget = peer.onClose(() -> {
            if (!claimed.getAndSet(true)) {
                release.run();
            }
        });
        Source<ByteString, ?> bytes = response.entity()
                .getDataBytes()
                .viaMat(KillSwitches.single(), Keep.right())
                .watchTermination((stream, ended) -> {
                    forget.run();
                    try {
                        Runnable held = claimed.getAndSet(true) ? acquire.get() : release;
                        ended.whenComplete((done, failure) -> held.run());
                    } catch (ProblemException refused) {
                        stream.abort(refused);
                    }
                    return stream;
                });
        return response.withEntity(HttpEntities.createChunked(response.entity().getContentType(), bytes));
    }
}
