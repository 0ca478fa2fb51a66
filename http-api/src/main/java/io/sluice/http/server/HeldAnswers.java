/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.sluice.actors.subscription.AnswerMemory;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.http.route.Peer;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import java.util.Optional;

/** Counts each answer against the budget of the node's readers until its socket has taken the last byte. Thread-safe. */
final class HeldAnswers {
    /** The connection asks for a piece when it has written the one before, so a slow client shows its progress. */
    private static final int PIECE_BYTES = 64 << 10;

    /** Akka copies a write of this size off the heap at once, so the last piece does not keep the answer in memory. */
    private static final int LAST_BYTES = 16 << 10;

    private final AnswerMemory memory;

    HeldAnswers(AnswerMemory memory) {
        this.memory = memory;
    }

    /** Throws a problem if there is no room, unless the request may have changed something. */
    HttpResponse hold(Peer peer, HttpRequest request, HttpResponse response) {
        if (!(response.entity() instanceof HttpEntity.Strict strict)
                || strict.getData().size() <= ReaderMemory.SMALL_BYTES
                || request.method().equals(HttpMethods.HEAD)) {
            return response;
        }
        ByteString body = strict.getData();
        AnswerMemory.Hold hold = memory.new Hold(peer::cut);
        if (!hold.tryTake(body.size(), true)) {
            if (request.method().equals(HttpMethods.GET)) {
                throw Problem.of(
                                ProblemKind.BUSY,
                                "Other clients have not taken their answers, and hold the memory for this one ("
                                        + ReaderMemory.SETTING + "): retry later.")
                        .asException();
            }
            hold.take(body.size());
        }
        Runnable forget = peer.onClose(hold::release);
        Source<ByteString, ?> pieces = Source.unfold(0, from -> {
                    hold.moved();
                    int rest = body.size() - from;
                    int to = from + (rest <= LAST_BYTES ? rest : Math.min(PIECE_BYTES, rest - LAST_BYTES));
                    return rest > 0 ? Optional.of(Pair.create(to, body.slice(from, to))) : Optional.empty();
                })
                .watchTermination((none, taken) -> taken.whenComplete((done, failure) -> {
                    forget.run();
                    hold.release();
                }));
        return response.withEntity(HttpEntities.create(strict.getContentType(), body.size(), pieces));
    }
}
