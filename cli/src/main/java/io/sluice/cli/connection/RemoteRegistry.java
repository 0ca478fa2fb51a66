/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.SchemaLimits;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The REST API of the registry. A call is repeated while the registry has no leader. */
public final class RemoteRegistry extends NodeClient {
    private static final Pattern NO_LEADER = Pattern.compile("\"error_code\"\\s*:\\s*50003");

    public RemoteRegistry(Endpoint node) {
        super(node, Duration.ZERO);
    }

    public static Endpoint locate(Connection connection, HttpAddress http) throws Exception {
        return http.find(connection, "the schema registry", SchemaLimits.DEPTH);
    }

    /** The path of a subject below a route such as {@code /config}. */
    public static String path(String route, String subject) {
        // These would address the route itself, and so all subjects.
        if (List.of("", ".", "..").contains(subject)) {
            throw CommandFailure.usage("\"" + subject + "\" cannot name a subject");
        }
        return route + "/" + segment(subject);
    }

    public List<String> subjects(boolean withDeleted) {
        return get("/subjects?deleted=" + withDeleted)
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /** Empty for an unknown subject. */
    public List<Integer> versions(String subject, boolean withDeleted) {
        return find(path("/subjects", subject) + "/versions?deleted=" + withDeleted).stream()
                .flatMap(JsonNode::valueStream)
                .map(JsonNode::asInt)
                .toList();
    }

    /** @param wanted a version that must be among them; null for any */
    public List<Integer> requireVersions(String subject, Integer wanted, boolean withDeleted) {
        List<Integer> versions = versions(subject, withDeleted);
        if (versions.isEmpty()) {
            throw CommandFailure.failed(unknown(subject));
        }
        if (wanted != null && !versions.contains(wanted)) {
            throw CommandFailure.failed(subject + " has no version " + wanted + ", only " + inWords(versions));
        }
        return versions;
    }

    /** People often name the topic instead of its subject. */
    public String unknown(String subject) {
        List<String> all = subjects(false);
        return "subject " + subject + " does not exist"
                + (all.contains(subject + "-value")
                        ? " (did you mean " + subject + "-value?)"
                        : TypingError.hint(subject, all));
    }

    public static String inWords(List<Integer> versions) {
        return (versions.size() == 1 ? "version " : "versions ")
                + versions.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    @Override
    protected boolean isRetriable(HttpResponse<String> response) {
        return super.isRetriable(response)
                || (response.statusCode() == 500
                        && NO_LEADER.matcher(response.body()).find());
    }
}
