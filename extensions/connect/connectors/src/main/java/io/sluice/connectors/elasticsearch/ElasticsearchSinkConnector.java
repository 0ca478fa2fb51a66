/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import io.sluice.connectors.ForeignSettings;
import io.sluice.connectors.Settings;
import io.sluice.connectors.document.DocumentSinkConnector;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;

/** Writes records as documents to Elasticsearch or OpenSearch. */
public final class ElasticsearchSinkConnector extends DocumentSinkConnector {
    static ConfigDef definition() {
        return define(Settings.define("http://127.0.0.1:9200"))
                .define(
                        IndexNames.INDEX,
                        ConfigDef.Type.STRING,
                        "",
                        ConfigDef.Importance.HIGH,
                        "The index or data stream. The default is the name of the topic in lower case.");
    }

    @Override
    public ConfigDef config() {
        return definition();
    }

    @Override
    public Class<? extends Task> taskClass() {
        return ElasticsearchSinkTask.class;
    }

    @Override
    protected void check(Settings settings) {
        if (new Options(settings).confluent) {
            // A warning of the worker advises this value, so it must not count as an unknown setting.
            var limit = new ForeignSettings.Limit("truncate.enabled", "false", "the sink never empties an index");
            new ForeignSettings(settings).refuseUnsupported(List.of(limit));
        }
        new Server(settings).check();
    }

    @Override
    protected void removeNotes(Settings settings, Map<String, String> values) {
        new NoteIndex(new Server(settings)).remove(values);
    }
}
