/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.plugin;

import io.sluice.connect.worker.converter.ConverterCheck;
import io.sluice.connect.worker.truncate.TruncateSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;

/** Adds to a validation the remedy for each missing class, and the settings that a converter would not obey. */
public final class PluginCheck {
    /** Its recommended values are the warnings of a validation. */
    private static final String WARNINGS = "sluice.check";

    private PluginCheck() {}

    /** Connect would answer 500, and from the second time on put the name of an exception before the remedy. */
    public static void requireConnector(Plugins plugins, Map<String, String> settings) {
        String type = settings.get("connector.class");
        try {
            if (type != null) {
                plugins.connectorClass(type);
            }
        } catch (ConnectException e) {
            throw new BadRequestException(e.getMessage(), e);
        }
    }

    /** Returns the results of a validation, with those of this check. */
    public static Map<String, ConfigValue> addTo(
            Map<String, ConfigValue> results, Map<String, String> settings, boolean source) {
        Map<String, ConfigValue> all = new LinkedHashMap<>(results);
        all.replaceAll((name, result) -> withRemedy(result, settings.get(name)));
        for (String setting : List.of("key.converter", "value.converter")) {
            if (all.get(setting).value() instanceof Class<?> converter) {
                var check = new ConverterCheck(converter, setting, Utils.entriesWithPrefix(settings, setting + "."));
                check.refusals(source)
                        .forEach((name, line) ->
                                all.computeIfAbsent(name, ConfigValue::new).addErrorMessage(line));
                check.warning(source).ifPresent(line -> warn(all.computeIfAbsent(WARNINGS, ConfigValue::new), line));
            }
        }
        new TruncateSettings(settings)
                .sinkWarning()
                .ifPresent(line -> warn(all.computeIfAbsent(WARNINGS, ConfigValue::new), line));
        return all;
    }

    private static ConfigValue withRemedy(ConfigValue result, String given) {
        if (result.errorMessages().stream()
                .noneMatch(line -> line.endsWith("Class " + given + " could not be found."))) {
            return result;
        }
        String line = "No plugin of this node has the class " + given + ". " + MissingClass.remedy(given.strip());
        return new ConfigValue(result.name(), null, result.recommendedValues(), new ArrayList<>(List.of(line)));
    }

    private static void warn(ConfigValue warnings, String line) {
        List<Object> lines = new ArrayList<>(warnings.recommendedValues());
        lines.add(line);
        warnings.recommendedValues(lines);
    }
}
