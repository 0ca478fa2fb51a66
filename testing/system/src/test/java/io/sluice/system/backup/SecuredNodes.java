/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.backup;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.clients.Command;
import io.sluice.system.connect.ConnectNode;
import io.sluice.system.connect.LoadedCli;
import io.sluice.system.connect.TestPlugin;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Three processes with the settings of {@code sluice security init}. To save JVMs, only node 1 runs connectors and only node 2 SQL. */
final class SecuredNodes implements AutoCloseable {
    private final Path secure;
    private final Map<String, String> settings;
    private final Map<String, Object> admin = new HashMap<>();
    private final List<SluiceProcess> nodes = new ArrayList<>();
    private final Path disks;

    /** @param disks a folder that does not exist yet */
    SecuredNodes(Path disks, Path secure, Map<String, String> settings) throws IOException {
        this.disks = disks;
        this.secure = secure;
        this.settings = settings;
        Properties client = new Properties();
        client.load(new StringReader(Files.readString(secure.resolve("client.properties"))));
        client.forEach((key, value) -> admin.put(key.toString(), value));
    }

    void start() throws IOException {
        List<Integer> ports = ReservedPorts.next(3);
        TestPlugin.write(disks.resolve("1/connect/plugins/test/test.jar"));
        for (int id = 1; id <= 3; id++) {
            SluiceProcess.Builder node = SluiceProcess.in(disks.resolve(Integer.toString(id)))
                    .config(secure.resolve("broker-" + id + ".properties"))
                    .option("--kafka", "127.0.0.1:" + ReservedPorts.next())
                    .option("--http", "127.0.0.1:" + ReservedPorts.next())
                    .javaOptions(JvmOptions.SLUICE + " -Daws.disableEc2Metadata=true")
                    .set("sluice.authentication.timeout.ms", Patience.WITHIN.toMillis())
                    .set("sluice.connect.enable", id == 1)
                    .set("sluice.connect.java.options", JvmOptions.CONNECT)
                    .set("sluice.sql.enable", id == 2)
                    .set("sluice.sql.java.options", JvmOptions.SQL);
            NodeSettings.ofMember(id, ports, settings).forEach(node::set);
            nodes.add(node.launch());
        }
        nodes.forEach(SluiceProcess::awaitReady);
    }

    /** A command of the administrator. {@code words} are split at spaces, and {@code more} are not. */
    Command command(String words, String... more) {
        return ConnectNode.command(words.split(" "))
                .with(more)
                .with("--bootstrap", bootstrap(), "--timeout", Long.toString(Patience.WITHIN.toSeconds()))
                .with("--client-config", secure.resolve("client.properties").toString());
    }

    String run(String words, String... more) {
        return String.join("\n", LoadedCli.run(command(words, more)));
    }

    Map<String, Object> asAdmin() {
        Map<String, Object> client = new HashMap<>(admin);
        client.put("bootstrap.servers", bootstrap());
        return client;
    }

    Map<String, Object> as(String user, String password) {
        Map<String, Object> client = asAdmin();
        client.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(user, password));
        return client;
    }

    private String bootstrap() {
        return nodes.stream().map(SluiceProcess::bootstrap).collect(Collectors.joining(","));
    }

    /** Kills the nodes and their engines, and prints what they have said. */
    @Override
    public void close() {
        nodes.forEach(SluiceProcess::close);
        nodes.forEach(node -> System.out.println("A node in " + disks + " said:\n" + node.output()));
        nodes.clear();
    }
}
