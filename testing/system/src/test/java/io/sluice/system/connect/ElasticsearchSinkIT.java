/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Command;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("connect")
@Tag("soak")
class ElasticsearchSinkIT {
    private static OpenSearch search;
    private static OwnConnectors sluice;

    @BeforeAll
    static void start(@TempDir Path folder, @TempDir Path data) throws IOException {
        search = new OpenSearch(folder);
        sluice = new OwnConnectors(data, "elasticsearch");
        sluice.createTopics("Stock", "blocked", "newer");
        sluice.create("search", "--to", "elasticsearch://127.0.0.1:" + search.port(), "--topics=Stock,blocked,newer");
    }

    @AfterAll
    static void stop() {
        try {
            sluice.close();
        } finally {
            search.close();
        }
    }

    @Test
    void documentsFollowTheirKeysAndARefusedOneGoesToTheDeadLetters() {
        sluice.send("Stock", new String[] {
            "'../_all/a?b\\nc'",
            "{'n':1}",
            "{'id':2}",
            "{'op':'c','source':{'connector':'mysql'},'after':{'n':2}}",
            "3",
            "{'n':'three'}",
            "4",
            "{'n':4}",
            "4",
            null,
            "5",
            "{'n':5}",
            "{'id':5}",
            "{'op':'d','source':{'connector':'mysql'},'after':null}",
            "''",
            "{'n':6}",
            null,
            "{'n':7}"
        });

        awaitDocuments("stock", Map.of("../_all/a?b\nc", 1, "2", 2, "Stock-0@8", 7));
        assertThat(sluice.deadLetters("search", 2))
                .satisfiesExactly(
                        line -> assertThat(line).hasLineCount(1).contains("Stock-0@2", "failed to parse field [n]"),
                        line -> assertThat(line).contains("Stock-0@7", "0 bytes"));
    }

    @Test
    void aRepeatedRecordDoesNotReplaceANewerDocument() throws Exception {
        search.call("PUT", "/newer/_doc/1?version=5&version_type=external", "{\"n\":5}");

        sluice.send("newer", "1", "{'n':0}", "2", "{'n':2}");

        awaitDocuments("newer", Map.of("1", 5, "2", 2));
    }

    @Test
    void recordsWaitWhileTheirIndexIsBlocked() throws Exception {
        search.call("PUT", "/blocked", "{\"settings\":{\"index.blocks.write\":true}}");
        sluice.send("blocked", "1", "{'n':1}");
        sluice.awaiting().until(() -> sluice.node.workerLog().contains("cluster_block_exception"));

        search.call("PUT", "/blocked/_settings", "{\"index.blocks.write\":false}");

        awaitDocuments("blocked", Map.of("1", 1));
    }

    @Test
    void aWrongAddressIsNamedInOneLine() {
        String address = "127.0.0.1:" + ReservedPorts.next();

        Command.Result result = sluice.tryCreate("", "wrong", "--to", "elasticsearch://" + address, "--topics=Stock");

        assertThat(result.exitCode()).isOne();
        assertThat(result.errors()).hasLineCount(1).contains(address, "Connection refused");
    }

    private static void awaitDocuments(String index, Map<String, Integer> expected) {
        sluice.awaiting().untilAsserted(() -> {
            search.call("POST", "/" + index + "/_refresh", "");
            var documents = new HashMap<String, Integer>();
            for (JsonNode hit : search.call("GET", "/" + index + "/_search", "").at("/hits/hits")) {
                documents.put(hit.get("_id").asText(), hit.at("/_source/n").asInt());
            }
            assertThat(documents).isEqualTo(expected);
        });
    }
}
