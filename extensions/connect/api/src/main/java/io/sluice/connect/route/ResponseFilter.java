/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.connect.secret.SecretSettings;
import java.util.Map;

/** Removes from the worker's responses what a client must not see. Each method changes its argument. */
final class ResponseFilter {
    private ResponseFilter() {}

    /** Wherever they are: in the settings of connectors and of tasks. */
    static void removeLogins(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.removeIf(value -> value.isTextual() && LoginSettings.isInternal(value.textValue()));
        }
        node.forEach(ResponseFilter::removeLogins);
    }

    /** For a client without DESCRIBE_CONFIGS. The types tell these members from connectors that have such a name. */
    static void removeDetails(JsonNode node) {
        if (node instanceof ObjectNode object && object.path("trace").isTextual()) {
            object.remove("trace");
        }
        if (node instanceof ObjectNode object
                && object.at("/config/connector.class").isTextual()) {
            object.putObject("config");
        }
        node.forEach(ResponseFilter::removeDetails);
    }

    /**
     * A validation result repeats each value as the plugin has got it.
     *
     * @param sent the settings that were sent to the worker
     */
    static void hideValidated(JsonNode result, Map<String, String> sent) {
        if (!(result.path("configs") instanceof ArrayNode configs)) {
            return;
        }
        for (int i = configs.size() - 1; i >= 0; i--) {
            JsonNode value = configs.get(i).path("value");
            String given = sent.get(value.path("name").asText());
            boolean isInternal = given != null && LoginSettings.isInternal(given);
            if (isInternal && value.path("errors").isEmpty()) {
                configs.remove(i);
            } else if (isInternal || (given != null && SecretSettings.hasReference(given))) {
                ((ObjectNode) value).put("value", "[hidden]");
            }
        }
    }
}
