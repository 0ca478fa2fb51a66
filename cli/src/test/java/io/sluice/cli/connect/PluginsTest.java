/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PluginsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String POSTGRES = KnownConnector.POSTGRES.className;
    private static final JsonNode LOADED = JSON.valueToTree(List.of(Map.of("class", POSTGRES)));

    private final List<String> warnings = new ArrayList<>();

    @Test
    void theNodesThatLackAPluginAreNamed() {
        assertThatThrownBy(() -> nodes("jdbc", "postgres", "jdbc").requireInstalled(POSTGRES))
                .hasMessage(
                        "the plugin postgres is missing on nodes 1 and 3; run there: sluice connect install postgres");
    }

    @Test
    void aPluginUnderAnotherNameIsAcceptedWithAWarningIfANodeMayLackIt() {
        Plugins plugins = nodes("cdc", "");

        plugins.requireInstalled("Postgres");
        plugins.requireLoaded("Postgres", LOADED, warnings::add);

        assertThat(warnings).containsExactly("the plugin cdc is missing on node 2; tasks that need it fail there");
    }

    @Test
    void aPluginThatIsThereButNotLoadedIsDamaged() {
        assertThatThrownBy(() -> nodes("postgres").requireLoaded(POSTGRES, JSON.createArrayNode(), warnings::add))
                .hasMessageStartingWith("the plugin postgres is damaged");
    }

    @Test
    void confluentsNameNeedsEitherItsOwnPluginOrThatOfSluice() {
        String alias = "io.confluent.connect.jdbc.JdbcSinkConnector";

        for (String loaded : List.of(alias, KnownConnector.JDBC.className)) {
            nodes("any").requireLoaded(alias, JSON.valueToTree(List.of(Map.of("class", loaded))), warnings::add);
        }

        assertThatThrownBy(() -> nodes("postgres").requireLoaded(alias, LOADED, warnings::add))
                .hasMessageEndingWith("sluice connect install jdbc");
    }

    /** The one plugin of each node, or the empty string. */
    private static Plugins nodes(String... plugins) {
        var nodes = IntStream.range(0, plugins.length)
                .mapToObj(i -> Map.of("node", i + 1, "plugins", plugins[i].isEmpty() ? List.of() : List.of(plugins[i])))
                .toList();
        return new Plugins(JSON.valueToTree(Map.of("nodes", nodes)));
    }
}
