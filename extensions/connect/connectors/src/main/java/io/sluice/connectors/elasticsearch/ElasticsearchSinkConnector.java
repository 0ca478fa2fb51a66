/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import io.sluice.connectors.BatchSinkConnector;
import io.sluice.connectors.Settings;
import io.sluice.connectors.WrongSetting;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;

/** Writes records as documents to Elasticsearch or OpenSearch. */
public final class ElasticsearchSinkConnector extends BatchSinkConnector {
    static final String INDEX = "index";

    static ConfigDef definition() {
        return Settings.define("http://127.0.0.1:9200")
                .define(
                        INDEX,
                        ConfigDef.Type.STRING,
                        "",
                        ConfigDef.Importance.HIGH,
                        "The index. The default is the name of the topic in lower case.");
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
        if (!settings.text(INDEX).matches("(?![-_+])[^\\p{Lu}\\\\/*?\"<>|,#:\\s]*")) {
            throw new WrongSetting(
                    INDEX, "The name of an index has no capitals, spaces or \\/*?\"<>|,#: and does not begin with -_+");
        }
        new Server(settings).check();
    }
}
