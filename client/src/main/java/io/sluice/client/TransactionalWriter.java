/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Writes records to any topics, together with the positions that were consumed to compute them, entirely or not at all.
 *
 * <pre>{@code
 * TransactionalWriter writer = client.writer("billing-1", "billing").join();
 * writer.commit(List.of(invoice, mail), Positions.NONE.after(order)).join();
 * }</pre>
 *
 * <p>Temporary errors and lost answers are retried without duplicates. Any other error ends the writer, so that a later transaction cannot skip the input of the
 * failed one: open the writer again and continue at its {@link #positions}. A writer holds no resources. Thread-safe.
 */
public final class TransactionalWriter {
    /** Sends a request until it has a final answer. */
    interface Sender {
        CompletableFuture<Map<String, Object>> post(String path, Map<String, Object> body);
    }

    private final Sender sender;
    private final String group;
    private final Positions positions;

    /** The token for the next transaction. It is incomplete during a commit, and failed once the writer has ended. */
    private CompletableFuture<String> token;

    private TransactionalWriter(Sender sender, String group, Map<String, Object> opened) {
        this.sender = sender;
        this.group = group;
        this.token = CompletableFuture.completedFuture(TransactionJson.token(opened));
        this.positions = TransactionJson.positions(opened);
    }

    static CompletableFuture<TransactionalWriter> open(Sender sender, String name, String group) {
        return sender.post("/v1/writers", TransactionJson.writer(name, group))
                .thenApply(opened -> new TransactionalWriter(sender, group, opened));
    }

    /** The committed offsets of the group when the writer was opened. Start to read here, with {@link StartFrom#offsets}. */
    public Positions positions() {
        return positions;
    }

    /** Commits records without positions; see {@link #commit(List, Positions)}. */
    public CompletableFuture<Void> commit(List<Record> records) {
        return commit(records, Positions.NONE);
    }

    /**
     * Writes the records and stores the positions as the group's offsets, in one transaction.
     *
     * @return completes when the transaction is committed, or fails with a {@link SluiceException}. Cancelling it does not stop the transaction
     * @throws IllegalStateException if the previous commit has not completed, or if there are positions and the writer has no group
     */
    public synchronized CompletableFuture<Void> commit(List<Record> records, Positions consumed) {
        if (!token.isDone()) {
            throw new IllegalStateException("a writer commits one transaction at a time: wait for the previous commit");
        }
        if (group == null && !consumed.isEmpty()) {
            throw new IllegalStateException("positions need a group: open the writer with writer(name, group)");
        }
        if (!records.isEmpty() || !consumed.isEmpty()) {
            String query = records.stream().anyMatch(Record::needsEncoding) ? "?key=schema&value=schema" : "";
            token = token.thenCompose(current -> sender.post(
                            "/v1/transactions" + query, TransactionJson.transaction(current, records, group, consumed)))
                    .thenApply(TransactionJson::token);
        }
        return token.thenApply(next -> null);
    }
}
