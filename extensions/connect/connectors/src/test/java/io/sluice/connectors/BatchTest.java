/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import static io.sluice.connectors.Records.json;
import static io.sluice.connectors.Records.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.junit.jupiter.api.Test;

class BatchTest {
    @Test
    void aRefusedRecordIsReportedInOneLineAndTheOthersStay() {
        var lines = new ArrayList<String>();
        var batch = new Batch(List.of(record(1, json("{}")), record(2, json("{}"))), (record, error) -> {
            lines.add(error.getMessage());
            return CompletableFuture.completedFuture(null);
        });

        List<Object> kept = batch.convert(change -> {
            if (change.key().equals(1)) {
                throw new Refusal("first\r\nsecond");
            }
            return change.key();
        });
        batch.reportRefusals();

        assertThat(kept).containsExactly(2);
        assertThat(lines).containsExactly("The record shop-2@17 was refused: first second");
    }

    @Test
    void withoutToleranceTheTaskFailsAndSaysWhatToSet() {
        ErrantRecordReporter intolerant = (record, error) -> {
            throw new ConnectException("Tolerance exceeded in error handler", error);
        };

        for (Batch batch : List.of(refusing(null), refusing(intolerant))) {
            assertThatThrownBy(batch::reportRefusals).hasMessageContainingAll("shop-2@17", "errors.tolerance=all");
        }
    }

    @Test
    void aDeadLetterThatIsNotStoredFailsTheBatch() {
        Batch batch = refusing((record, error) -> CompletableFuture.failedFuture(new IOException("not authorized")));

        assertThatThrownBy(batch::reportRefusals).hasMessage("Cannot write to the dead-letter topic: not authorized");
    }

    private static Batch refusing(ErrantRecordReporter reporter) {
        var batch = new Batch(List.of(), reporter);
        batch.refuse(record(1, null), "wrong");
        return batch;
    }
}
