/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.plugin;

import io.sluice.connect.worker.converter.ConfluentConverter;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.runtime.isolation.DelegatingClassLoader;
import org.apache.kafka.connect.runtime.isolation.PluginScanResult;

/** Lets the class names of Confluent's converters and sinks select Sluice's own, unless a plugin provides them. */
public final class ClassAliases {
    private static final Map<String, String> OWN = Map.of(
            "io.confluent.connect.avro.AvroConverter",
            ConfluentConverter.Avro.class.getName(),
            "io.confluent.connect.json.JsonSchemaConverter",
            ConfluentConverter.JsonSchema.class.getName(),
            "io.confluent.connect.jdbc.JdbcSinkConnector",
            "io.sluice.connectors.jdbc.JdbcSinkConnector",
            "io.confluent.connect.elasticsearch.ElasticsearchSinkConnector",
            "io.sluice.connectors.elasticsearch.ElasticsearchSinkConnector");

    private ClassAliases() {}

    /** Connect resolves every name in the loader's table of short names, but has no method that adds one. */
    public static void install(DelegatingClassLoader loader, PluginScanResult found) {
        Set<String> provided = new HashSet<>();
        found.forEach(plugin -> provided.add(plugin.className()));
        try {
            Field table = DelegatingClassLoader.class.getDeclaredField("aliases");
            table.setAccessible(true);
            @SuppressWarnings("unchecked")
            Map<String, String> aliases = (Map<String, String>) table.get(loader);
            aliases.putAll(besides(provided));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of Connect has no table of aliases", e);
        }
    }

    /** The aliases, with and without their package, that hide none of the provided classes. */
    static Map<String, String> besides(Set<String> provided) {
        Map<String, String> aliases = new HashMap<>();
        OWN.forEach((name, own) -> {
            aliases.put(name, own);
            aliases.put(simpleName(name), own);
        });
        for (String name : provided) {
            aliases.remove(name);
            aliases.remove(simpleName(name));
        }
        return aliases;
    }

    private static String simpleName(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
