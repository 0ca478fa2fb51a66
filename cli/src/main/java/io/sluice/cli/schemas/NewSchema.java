/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.schemas;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.cli.connection.RemoteRegistry;
import io.sluice.schemas.Json;
import io.sluice.schemas.lookup.Reference;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.SchemaType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that {@code register} and {@code check} share. */
final class NewSchema {
    private static final Pattern WITH_VERSION = Pattern.compile("(.+):(\\d{1,9}|latest)");
    private static final int LATEST = -1;

    @Parameters(
            index = "0",
            paramLabel = "SUBJECT",
            description = "TOPIC-value for the values of a topic, and TOPIC-key for its keys.")
    private String subject;

    @Parameters(index = "1", paramLabel = "FILE", description = "The schema, or \"-\" for standard input.")
    private String file;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "avro, protobuf or json. Default: by the ending .avsc, .proto or .json.")
    private SchemaType type;

    @Option(
            names = {"-r", "--reference"},
            paramLabel = "NAME=SUBJECT[:VERSION]",
            description = "Where a type, import or $ref of the schema is registered. Can be repeated. By default, an"
                    + " import of Protobuf is in the subject that is named like its path.")
    private Map<String, String> references = new LinkedHashMap<>();

    @Option(names = "--normalize", description = "Use the normal form of the schema.")
    private boolean normalizes;

    String subject() {
        return subject;
    }

    String path() {
        return RemoteRegistry.path("/subjects", subject) + "/versions?verbose=true"
                + (normalizes ? "&normalize=true" : "");
    }

    ObjectNode body() {
        SchemaFile schema = SchemaFile.read(file, type);
        // In the order of the imports, as serializers send them.
        Map<String, Reference> all = new LinkedHashMap<>();
        schema.imports().forEach(path -> all.put(path, new Reference(path, path, LATEST)));
        references.forEach((name, target) -> all.put(name, reference(name, target)));
        return new SchemaSource(schema.type(), schema.text(), List.copyOf(all.values()))
                .addTo(Json.MAPPER.createObjectNode());
    }

    private static Reference reference(String name, String target) {
        Matcher parts = WITH_VERSION.matcher(target);
        if (!parts.matches()) {
            return new Reference(name, target, LATEST);
        }
        return new Reference(
                name, parts.group(1), parts.group(2).equals("latest") ? LATEST : Integer.parseInt(parts.group(2)));
    }
}
