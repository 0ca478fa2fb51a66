/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import io.sluice.system.clients.Command;
import io.sluice.system.clients.Daemon;
import io.sluice.system.clients.Installed;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A private MySQL server with a binary log, on a free loopback port. {@code install-servers.sh mysql} gets it. */
public final class MySql implements AutoCloseable {
    private final Path programs = Installed.folder("mysql").resolve("bin");
    private final String port = Integer.toString(ReservedPorts.next());
    private final Path socket;
    private final Daemon server;

    /** Starts a server in an empty folder. */
    public MySql(Path folder) throws IOException {
        socket = folder.resolve("socket");
        Command mysqld = Command.of(programs.resolve("mysqld").toString(), "--no-defaults")
                .with("--user=" + System.getProperty("user.name"), "--datadir=" + folder.resolve("data"))
                .with("--innodb-flush-method=nosync", "--skip-innodb-doublewrite", "--sync-binlog=0")
                .with("--innodb-redo-log-capacity=16M", "--mysqlx=OFF", "--character-set-server=utf8mb4");
        mysqld.with("--initialize-insecure").run("");
        server = new Daemon(
                "mysql-" + port,
                mysqld.with("--bind-address=127.0.0.1", "--port=" + port, "--socket=" + socket, "--skip-name-resolve"));
        server.awaiting("MySQL").until(() -> client("mysql").tryRun("SELECT 1").exitCode() == 0);
    }

    public String port() {
        return port;
    }

    /** Runs a script as root and returns the rows, with {@code |} between the columns. */
    public List<String> sql(String database, String script) {
        return client(database).run(script).stream()
                .map(row -> row.replace('\t', '|'))
                .toList();
    }

    @Override
    public void close() {
        server.close();
    }

    private Command client(String database) {
        return Command.of(programs.resolve("mysql").toString(), "--no-defaults", "--socket=" + socket, "--user=root")
                .with("--batch", "--skip-column-names", "--binary-as-hex", "--default-character-set=utf8mb4", database);
    }
}
