/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.topic;

import io.sluice.http.route.Words;
import io.sluice.settings.ResolvedConfig;
import java.util.LinkedHashMap;
import java.util.Map;

/** A setting as {@code configs=all} shows it, so that topics and queues have one form. */
public final class ConfigJson {
    private ConfigJson() {}

    public static Map<String, Object> of(ResolvedConfig config) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("name", config.key().name());
        entry.put("value", config.key().sensitive() ? null : config.value());
        entry.put("source", Words.of(config.source()));
        entry.put("meaning", config.key().meaning());
        entry.put("effect", Words.of(config.key().effect()));
        return entry;
    }
}
