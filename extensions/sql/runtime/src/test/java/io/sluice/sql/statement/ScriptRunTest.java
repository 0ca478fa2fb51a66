/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.Limits;
import io.sluice.sql.syntax.Script;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a client sends after it has followed a live query in the middle of a script. */
class ScriptRunTest {
    @Test
    void theRestOfAScriptKeepsItsPlaces() {
        List<Script.Piece> rest = Script.split(
                        "PRINT a; SHOW\n  TYPES; /* 😀 */ SELECT '😀'; SHOW TABLES;\r\n\r\n-- more\r\n  SHOW STREAMS",
                        Limits.DEFAULT)
                .subList(1, 5);

        assertThat(Script.split(ScriptRun.text(rest), Limits.DEFAULT)).isEqualTo(rest);
    }
}
