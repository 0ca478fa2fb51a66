/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.PropertiesFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** How a command reaches the source. The node keeps the mirror's login encrypted and never gives it back, so each command needs the file. */
final class SourceOptions {
    private static final Pattern LOGIN = Pattern.compile("(security|ssl|sasl)\\..*");

    @Option(
            names = "--from",
            paramLabel = "HOST:PORT",
            description = "Address of the source, or several separated by commas. Only create needs it.")
    private String from;

    @Option(
            names = "--from-config",
            paramLabel = "FILE",
            description = "A .properties file with the settings for TLS and the login at the source.")
    private Path file;

    private Map<String, String> login;

    String address() {
        if (from == null) {
            throw CommandFailure.usage("say where the records are: --from HOST:PORT");
        }
        return from;
    }

    /** The file is read once, because it may be a pipe. */
    Map<String, String> login() {
        if (login == null) {
            login = new TreeMap<>(file == null ? Map.of() : PropertiesFile.read("--from-config", file));
            login.keySet().removeIf(LOGIN.asMatchPredicate().negate());
            // The worker runs in another folder.
            login.replaceAll((key, value) -> key.endsWith("store.location")
                    ? Path.of(value.strip()).toAbsolutePath().toString()
                    : value);
        }
        return login;
    }

    String protocol() {
        return login().getOrDefault("security.protocol", "PLAINTEXT").strip();
    }

    Cluster open(Connection here) {
        return Cluster.source(here.to(address(), login()));
    }

    /** The source of a mirror that exists. */
    Cluster open(Connection here, Mirror mirror) {
        if (!mirror.protocol().equalsIgnoreCase("PLAINTEXT") && file == null) {
            throw CommandFailure.usage("the source of " + mirror.name()
                    + " needs TLS or a login, which the node keeps secret; add --from-config FILE, as for create");
        }
        String address = from == null ? mirror.from() : from;
        Cluster source = Cluster.source(here.to(address, login()));
        try {
            if (!source.id().equals(mirror.sourceId())) {
                throw CommandFailure.failed(address + " is not the cluster that " + mirror.name() + " copies");
            }
            return source;
        } catch (CommandFailure e) {
            source.close();
            throw e;
        }
    }
}
