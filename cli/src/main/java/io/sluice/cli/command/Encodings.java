/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.HttpAddress;
import io.sluice.cli.connection.RemoteSchemas;
import java.util.EnumSet;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code produce} and {@code consume} that say whether keys and values have a schema. */
final class Encodings {
    @Mixin
    private HttpAddress http;

    @Option(
            names = "--value",
            paramLabel = "schema",
            description = "Values are JSON here, and Avro, Protobuf or JSON Schema in the topic.")
    private String value;

    @Option(names = "--key", paramLabel = "schema", description = "The same for keys.")
    private String key;

    Set<RecordPart> withSchema() {
        Set<RecordPart> parts = EnumSet.noneOf(RecordPart.class);
        for (RecordPart part : RecordPart.values()) {
            String encoding = part == RecordPart.KEY ? key : value;
            if ("schema".equals(encoding)) {
                parts.add(part);
            } else if (encoding != null) {
                throw CommandFailure.usage("--" + part.word() + ": \"" + encoding
                        + "\" is not schema; without this option, the bytes stay as they are");
            }
        }
        return parts;
    }

    RemoteSchemas schemas(Connection connection) {
        return new RemoteSchemas(connection, http);
    }
}
