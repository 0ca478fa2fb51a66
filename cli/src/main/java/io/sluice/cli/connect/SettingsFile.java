/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.settings.SavedText;
import io.sluice.settings.SavedText.Comments;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The file of {@code --file}, as editors save it. It may hold secrets, so no message quotes it. */
record SettingsFile(Path path, SavedText saved) {
    private static final int MAX_BYTES = 16 << 20;
    private static final Pattern JSON_START = Pattern.compile("\\s*([{\\[]|/[/*])");
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    static SettingsFile read(Path path) {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw wrong(path, "it is larger than 16 MiB");
            }
            return new SettingsFile(path, SavedText.of(bytes));
        } catch (IOException e) {
            throw CommandFailure.usage("--file: can't read " + path + ": " + Connection.reason(e));
        }
    }

    /** The settings of a connector: properties, a JSON object, or the member {@code config} of one. */
    Map<String, String> settings() {
        if (!saved.startsWith(JSON_START)) {
            try {
                return new LinkedHashMap<>(saved.properties());
            } catch (IllegalArgumentException e) {
                throw wrong(path, e.getMessage());
            }
        }
        JsonNode root = json();
        if (!root.path("initial_state").asText("RUNNING").equalsIgnoreCase("RUNNING")) {
            throw wrong(path, "this command starts the connector; remove initial_state, or use the REST API");
        }
        Map<String, String> settings = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> member :
                (root.path("config").isObject() ? root.get("config") : root).properties()) {
            if (member.getValue().isContainerNode()) {
                throw wrong(path, member.getKey() + " must be text; write a list as \"a,b\"");
            } else if (!member.getValue().isNull()) {
                settings.put(member.getKey(), member.getValue().asText());
            }
        }
        return settings;
    }

    JsonNode json() {
        try {
            JsonNode root = JSON.readTree(saved.text(Comments.SLASHES));
            if (!root.isObject()) {
                throw wrong(path, "it must be one JSON object");
            }
            return root;
        } catch (IllegalArgumentException e) {
            throw wrong(path, e.getMessage());
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            throw wrong(
                    path,
                    "it is not valid JSON"
                            + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr())
                            + "; check the commas and quotes, and write a backslash as \\\\");
        }
    }

    private static CommandFailure wrong(Path path, String reason) {
        return CommandFailure.usage("--file " + path + ": " + reason);
    }
}
