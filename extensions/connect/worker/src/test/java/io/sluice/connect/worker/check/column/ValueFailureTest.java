/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check.column;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueFailureTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DebeziumException: Failed to properly convert data value for 's.t.c' of type numeric  | Set decimal
            DebeziumException: Failed to properly convert data value for 's.t.c' of type _numeric | To continue, leave
            PSQLException: Conversion of interval failed                                          | Correct
            RecordTooLargeException: The message is 9 bytes                                       | Raise
            """)
    void theLastCauseNamesTheValueAndTheRemedy(String cause, String remedy) {
        String trace = "a.Outer: stop\nCaused by: a." + cause + "\n\tat a.B.c\nCaused by: a.Inner\n";

        assertThat(ValueFailure.explain(trace)).startsWith(trace + "Caused by: a." + cause + ". " + remedy);
    }

    @Test
    void aQuotedCauseIsNone() {
        String trace = "a.Refusal: the text a.RecordTooLargeException: is no number\n";

        assertThat(ValueFailure.explain(trace)).isEqualTo(trace);
    }
}
