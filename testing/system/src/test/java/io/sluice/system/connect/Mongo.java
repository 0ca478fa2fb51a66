/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.sluice.system.clients.Command;
import io.sluice.system.clients.Daemon;
import io.sluice.system.clients.Installed;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bson.Document;

/** A private replica set of one member, on a free loopback port. {@code install-servers.sh mongodb} gets it. */
public final class Mongo implements AutoCloseable {
    private final String port = Integer.toString(ReservedPorts.next());
    private final Daemon server;
    private final MongoClient client;

    /** Starts a server in an empty folder. It checks the password of a client that logs in, but demands no login. */
    public Mongo(Path folder) throws IOException {
        server = new Daemon(
                "mongodb-" + port,
                Command.of(Installed.folder("mongodb").resolve("bin/mongod").toString(), "--dbpath", folder.toString())
                        .with("--bind_ip", "127.0.0.1", "--port", port, "--nounixsocket", "--replSet", "test")
                        .with("--wiredTigerCacheSizeGB", "0.25", "--oplogSize", "200")
                        .with("--setParameter", "enableTestCommands=1"));
        server.awaiting("MongoDB").until(() -> server.output().contains("Waiting for connections"));
        client = MongoClients.create("mongodb://127.0.0.1:" + port + "/?directConnection=true");
        var member = new Document("_id", 0).append("host", "127.0.0.1:" + port);
        database("admin")
                .runCommand(new Document(
                        "replSetInitiate", new Document("_id", "test").append("members", List.of(member))));
        awaitPrimary();
    }

    public String port() {
        return port;
    }

    public MongoDatabase database(String name) {
        return client.getDatabase(name);
    }

    /** Kills the server and starts it again. */
    public void restart() {
        server.kill();
        server.start();
        awaitPrimary();
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }

    private void awaitPrimary() {
        server.awaiting("a primary")
                .ignoreExceptions()
                .until(() ->
                        database("admin").runCommand(new Document("hello", 1)).getBoolean("isWritablePrimary"));
    }
}
