/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.transaction;

import akka.http.javadsl.model.HttpResponse;
import io.sluice.http.record.ProduceProblems;
import io.sluice.http.route.Answers;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.ErrorCode;
import io.sluice.node.produce.RecordResult;
import io.sluice.node.produce.TopicRecord;
import io.sluice.node.produce.TransactionOutcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tells the outcome of a transaction. A client with a writer gets its next token with a commit and with an abort. */
final class TransactionAnswers {
    private TransactionAnswers() {}

    /** @throws io.sluice.http.route.ProblemException unless the transaction is committed */
    static HttpResponse of(TransactionBody body, TransactionOutcome outcome) {
        if (outcome instanceof TransactionOutcome.Committed committed) {
            return committed(body, committed);
        } else if (outcome instanceof TransactionOutcome.Aborted aborted) {
            throw aborted(body, aborted).asException();
        }
        throw unknown(body, ((TransactionOutcome.Unknown) outcome).error()).asException();
    }

    private static HttpResponse committed(TransactionBody body, TransactionOutcome.Committed committed) {
        Map<String, Object> answer = new LinkedHashMap<>();
        if (body.writer() != null) {
            answer.put("token", WriterToken.of(committed.next()));
        }
        if (committed.results() == null) {
            answer.put("duplicate", true);
        } else {
            answer.put("results", results(body.records(), committed.results()));
        }
        return Answers.json(answer);
    }

    private static List<Map<String, Object>> results(List<TopicRecord> records, List<RecordResult> results) {
        List<Map<String, Object>> all = new ArrayList<>(results.size());
        for (int i = 0; i < results.size(); i++) {
            Map<String, Object> members = new LinkedHashMap<>();
            members.put("topic", records.get(i).topic());
            members.put("partition", results.get(i).partition());
            members.put("offset", results.get(i).offset());
            all.add(members);
        }
        return all;
    }

    private static Problem aborted(TransactionBody body, TransactionOutcome.Aborted aborted) {
        Problem reason = ProduceProblems.of(aborted.reason());
        if (reason.kind() == ProblemKind.WRITER_FENCED) {
            // The abort was accepted, so only this transaction is over, and not the writer.
            reason = Problem.of(ProblemKind.TRANSACTION_ABORTED, "It had already ended or timed out.");
        }
        return new Problem(
                reason.kind().isPassing() ? ProblemKind.TRANSACTION_ABORTED : reason.kind(),
                "The transaction was aborted. " + reason.detail(),
                body.writer() == null ? Map.of() : Map.of("token", WriterToken.of(aborted.next())));
    }

    private static Problem unknown(TransactionBody body, ErrorCode error) {
        if (body.writer() != null && ErrorProblems.kind(error) == ProblemKind.WRITER_FENCED) {
            return Problem.of(
                    ProblemKind.WRITER_FENCED,
                    "The token is out of date: the writer "
                            + Problem.quoted(body.writer().transactionalId())
                            + " was opened again, has used a later token, or has expired.");
        }
        return Problem.of(
                ProblemKind.TIMED_OUT,
                "The outcome of the transaction is unknown (" + error + ")"
                        + (body.writer() == null ? "." : ": retry with the same token."));
    }
}
