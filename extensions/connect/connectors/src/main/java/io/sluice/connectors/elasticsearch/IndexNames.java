/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import io.sluice.connectors.ForeignSettings;
import io.sluice.connectors.Settings;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.WrongSetting;
import io.sluice.connectors.document.NoteStore;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Which index or data stream a topic goes to. */
final class IndexNames {
    static final String INDEX = "index";

    private static final String MAPPING = "topic.to.external.resource.mapping";
    private static final String USAGE = "external.resource.usage";
    private static final String DATASET = "data.stream.dataset";
    private static final String NAMESPACE = "data.stream.namespace";
    private static final String TOPIC = "${topic}";

    /** Whether the settings say so. Otherwise the server does, when it refuses the first write. */
    final boolean areStreams;

    /** Whether the user creates the targets. */
    final boolean external;

    private final Map<String, String> byTopic = new HashMap<>();
    private final String format;

    IndexNames(Settings settings, ForeignSettings given) {
        String usage = given.choice("disabled|index|datastream|alias_index|alias_datastream", "disabled", USAGE);
        external = !usage.equals("disabled");
        if (external == given.text(MAPPING).isEmpty()) {
            throw new WrongSetting(USAGE, "Set both " + USAGE + " and " + MAPPING + ", or neither");
        }
        String setting = external ? MAPPING : "topic.index.map";
        for (String pair : given.list(MAPPING, "topic.index.map")) {
            String[] parts = pair.split("\\s*:\\s*", -1);
            if (parts.length != 2 || byTopic.put(parts[0], valid(setting, parts[1])) != null) {
                throw new WrongSetting(setting, setting + " must have one TOPIC:INDEX for each topic");
            }
        }
        String stream = stream(given);
        String index = settings.text(INDEX);
        if (!stream.isEmpty() && (external || !index.isEmpty())) {
            throw new WrongSetting(DATASET, "Set only one of " + DATASET + ", " + USAGE + " and " + INDEX);
        }
        areStreams = !stream.isEmpty() || usage.endsWith("datastream");
        format = !stream.isEmpty() ? valid(DATASET, stream) : index.isEmpty() ? TOPIC : valid(INDEX, index);
    }

    String of(String topic) {
        if (external && !byTopic.containsKey(topic)) {
            throw new TableProblem("Add the topic " + topic + " to " + MAPPING);
        }
        String name = byTopic.getOrDefault(topic, format.replace(TOPIC, topic.toLowerCase(Locale.ROOT)));
        if (name.equals(NoteStore.NAME)) {
            throw new TableProblem("The topic " + topic + " cannot go to the index " + name + ". Set \"index\"");
        }
        return name;
    }

    /** Whether the user has chosen the very index, and so may have meant to share it. */
    boolean isChosen(String topic) {
        return byTopic.containsKey(topic) || !format.contains(TOPIC);
    }

    static boolean isValid(String name) {
        return name.matches("(?![-_+]|\\.\\.?$)[^\\p{Lu}\\\\/*?\"<>|,#:\\s]+");
    }

    private static String stream(ForeignSettings given) {
        String type = given.text("data.stream.type").replaceFirst("(?i)^none$", "");
        String dataset = given.text(DATASET);
        String namespace = given.text(NAMESPACE).isEmpty() ? TOPIC : given.text(NAMESPACE);
        if (type.isEmpty() && dataset.isEmpty() && namespace.equals(TOPIC)) {
            return "";
        } else if (type.isEmpty() || dataset.isEmpty()) {
            throw new WrongSetting(
                    DATASET, "Set both data.stream.type and " + DATASET + ", or remove them and " + NAMESPACE);
        }
        return String.join("-", type, dataset, namespace).toLowerCase(Locale.ROOT);
    }

    private static String valid(String setting, String name) {
        if (!isValid(name)) {
            throw new WrongSetting(
                    setting,
                    "The name of an index has no capitals, spaces or \\/*?\"<>|,#: and does not begin with -_+");
        }
        return name;
    }
}
