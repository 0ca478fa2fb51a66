/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.awaitility.Awaitility.await;

import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A private server from Debian's PostgreSQL package, with logical decoding, on a free loopback port. */
public final class Postgres implements AutoCloseable {
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    private static final String USER = "postgres";

    /** PostgreSQL refuses to run as root. */
    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    private final Path data;
    private final String host;
    private final Path programs;
    private final String port = Integer.toString(ReservedPorts.next());

    /** Starts a server in an empty folder, whose parent all users can enter. */
    public Postgres(Path data) throws IOException {
        this(data, "127.0.0.1");
    }

    /** @param host an address of this machine, such as that on the bridge of a cluster */
    public Postgres(Path data, String host) throws IOException {
        this(data, host, debiansPrograms());
    }

    /** @param programs the folder with {@code initdb} of another build */
    public Postgres(Path data, String host, Path programs) throws IOException {
        this.data = data;
        this.host = host;
        this.programs = programs;
        if (ROOT) {
            Files.setOwner(
                    data, data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
        }
        asOwner("initdb")
                .with("--username", USER, "--auth-local=trust", "--auth-host=scram-sha-256")
                .with("--no-sync", "--no-locale", "--encoding=UTF8")
                .run("");
        Files.writeString(
                data.resolve("pg_hba.conf"), "host all all samenet scram-sha-256\n", StandardOpenOption.APPEND);
        start();
    }

    private static Path debiansPrograms() throws IOException {
        try (Stream<Path> versions = Files.list(VERSIONS)) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.exists(bin.resolve("initdb")))
                    .max(Comparator.naturalOrder())
                    .orElseThrow(() ->
                            new IOException("no server in " + VERSIONS + "; run testing/system/install-clients.sh"));
        }
    }

    /** kill -9 of all its processes. Returns when it has recovered. */
    public void killAndRestart() throws IOException {
        Path pidFile = data.resolve("postmaster.pid");
        ProcessHandle server = ProcessHandle.of(
                        Long.parseLong(Files.readAllLines(pidFile).get(0)))
                .orElseThrow();
        List<ProcessHandle> all =
                Stream.concat(Stream.of(server), server.descendants()).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        await().until(() ->
                all.stream().allMatch(process -> process.info().command().isEmpty()));
        // They count as held until somebody has collected the server's exit code. In a container nobody may do so.
        Files.delete(pidFile);
        Files.delete(data.resolve(".s.PGSQL." + port + ".lock"));
        start();
    }

    public void start() {
        String options = "-h %s -p %s -k %s -c wal_level=logical -c fsync=off".formatted(host, port, data);
        asOwner("pg_ctl").with("start", "--options", options).run("");
    }

    public String port() {
        return port;
    }

    /** Runs a script as the superuser and returns the rows, with {@code |} between the columns. */
    public List<String> sql(String database, String script) {
        return Command.of(programs.resolve("psql").toString(), "--host", data.toString(), "--port", port)
                .with("--no-psqlrc", "--quiet", "--tuples-only", "--no-align", "--set=ON_ERROR_STOP=1", database, USER)
                .run(script);
    }

    @Override
    public void close() {
        asOwner("pg_ctl").with("stop", "--mode=immediate").run("");
    }

    private Command asOwner(String program) {
        Command prefix =
                ROOT ? Command.of("setpriv", "--reuid", USER, "--regid", USER, "--clear-groups") : Command.of();
        return prefix.with(programs.resolve(program).toString(), "--pgdata", data.toString());
    }
}
