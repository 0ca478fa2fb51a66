/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import static io.sluice.connectors.Records.change;
import static io.sluice.connectors.Records.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.connectors.Change;
import io.sluice.connectors.Records;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.Settings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ActionTest {
    @Test
    void theReasonToWaitForAColumnQuotesNoValue() {
        String reason = "failed to parse field [w] of type [long] in document with id 'ann'. Preview of field's value:"
                + " 'secret': For input string: \"secret\" (mapper_parsing_exception)";

        assertThat(Outcome.withoutValue(reason)).contains("[w] of type [long]").doesNotContain("ann", "secret");
    }

    @Test
    void anIdWithSlashesAndLineBreaksStaysInItsLine() {
        assertThat(lines(change("'../a\\nb'", "{'text':'x\\ny'}")))
                .containsExactly(
                        "{'index':{'_id':'../a\\nb','_index':'stock','version':17,'version_type':'external_gte'}}",
                        "{'text':'x\\ny'}");
    }

    @Test
    void aTombstoneIsADeleteWithAVersion() {
        assertThat(lines(change("{'id':7}", null)))
                .containsExactly("{'delete':{'_id':'7','_index':'stock','version':17,'version_type':'external_gte'}}");
    }

    @Test
    void theOrderOfTheFieldsOfAKeyDoesNotMatter() {
        assertThat(lines(change("{'a':1,'b':2}", null))).isEqualTo(lines(change("{'b':2,'a':1}", null)));
    }

    @Test
    void aRecordWithoutAKeyIsNamedByItsPosition() {
        assertThat(lines(change(null, "{}")).get(0)).contains("'_id':'shop-2@17'");
    }

    @Test
    void theFieldThatRepeatsTheIdIsLeftOut() {
        assertThat(lines(change("{'_id':7}", "{'_id':7,'n':1}")).get(1)).isEqualTo("{'n':1}");
    }

    @Test
    void aKeyThatCannotBeAnIdIsRefused() {
        assertThatThrownBy(() -> lines(change("'\\ud800'", "{}"))).hasMessageContaining("Unicode");
        assertThatThrownBy(() -> lines(change("{'id':null}", null))).hasMessageContaining("null");
        assertThatThrownBy(() -> lines(change("''", "{}"))).isInstanceOf(Refusal.class);
        assertThatThrownBy(() -> lines(change("'" + "ä".repeat(257) + "'", "{}")))
                .hasMessageContaining("514 bytes");
    }

    @Test
    void damagedTextIsRefused() {
        String inner = "{'a':['[Ljava.lang.String;@1f']}";

        assertThatThrownBy(() -> lines(Records.envelope("postgresql", "c", "1", inner)))
                .hasMessageContaining("several dimensions");
        assertThatThrownBy(() -> lines(change("1", "{'a':[{'b':'\\ud83d'}]}"))).hasMessageContaining("Unicode");
        assertThat(lines(change("1", inner))).endsWith(inner);
        assertThat(lines(change("1", "{'a':'\\ud83d\\ude00'}"))).hasSize(2);
    }

    @Test
    void onlyTheFaultOfADocumentIsARefusal() {
        assertThat(kind(400, "mapper_parsing_exception")).isEqualTo(Outcome.Kind.REFUSED);
        assertThat(kind(400, "index_closed_exception")).isEqualTo(Outcome.Kind.FATAL);
        assertThat(kind(400, "routing_missing_exception")).isEqualTo(Outcome.Kind.FATAL);
        assertThat(kind(400, "illegal_argument_exception")).isEqualTo(Outcome.Kind.MISMATCH);
        assertThat(kind(403, "security_exception")).isEqualTo(Outcome.Kind.FATAL);
        assertThat(kind(403, "cluster_block_exception")).isEqualTo(Outcome.Kind.RETRIABLE);
        assertThat(kind(429, "rejected_execution_exception")).isEqualTo(Outcome.Kind.RETRIABLE);
        assertThat(kind(409, "version_conflict_engine_exception")).isEqualTo(Outcome.Kind.OUTDATED);
    }

    private static Outcome.Kind kind(int status, String type) {
        return Outcome.of((Map<?, ?>) json("{'status':" + status + ",'error':{'type':'" + type + "'}}"))
                .kind();
    }

    private static List<String> lines(Change change) {
        return new String(
                        Action.of(
                                        change,
                                        "stock",
                                        false,
                                        new Options(new Settings(
                                                ElasticsearchSinkConnector.definition(),
                                                Map.of(Settings.URL, "http://127.0.0.1"))))
                                .lines(),
                        UTF_8)
                .replace('"', '\'')
                .lines()
                .toList();
    }
}
