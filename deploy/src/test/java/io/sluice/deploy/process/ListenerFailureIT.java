/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorRef;
import akka.actor.PoisonPill;
import io.netty.channel.Channel;
import io.sluice.cli.Main;
import io.sluice.node.NodeOptions;
import io.sluice.node.port.ClusterPort;
import io.sluice.server.Broker;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.LogLines;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No client can make a listener die, so these tests reach into the node. */
@Tag("slow")
class ListenerFailureIT {
    @TempDir
    private Path folder;

    /** Akka numbers the actors of its sockets, and remoting has the first. */
    @ParameterizedTest
    @CsvSource({"1, the HTTP listener", "2, the listener of sluice.sql.listen"})
    void aDeadHttpListenerStopsTheNode(int actor, String listener) throws Throwable {
        assertStops(
                listener,
                broker -> broker.actorSystem()
                        .classicSystem()
                        .actorSelection("/system/IO-TCP/selectors/*/" + actor)
                        .tell(PoisonPill.getInstance(), ActorRef.noSender()));
    }

    @Test
    void aDeadKafkaListenerStopsTheNode() throws Throwable {
        assertStops("the Kafka listener PLAINTEXT", broker -> {
            Map<?, ?> servers = (Map<?, ?>) field(field(broker, "kafka"), "servers");
            var unused = ((Channel) servers.get("PLAINTEXT")).close();
        });
    }

    @Test
    void aDeadClusterPortStopsTheNode() throws Throwable {
        assertStops("the cluster port", broker -> {
            ClusterPort port = ClusterPort.bind(NodeOptions.of(broker.node().settings(), folder));
            port.relayTo(broker.actorSystem());
            ((Selector) field(port, "selector")).close();
        });
    }

    @Test
    void theProcessSaysWhyAndFails() throws IOException {
        Path output = folder.resolve("output");
        Process node = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FailsAtEndOfInput.class.getName(),
                        "start",
                        "--data=" + folder.resolve("data"),
                        "--kafka=0",
                        "--http=0")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            await().until(() -> Files.readString(output), text -> text.contains(" ready: "));

            node.getOutputStream().close();

            assertThat(node.onExit()).succeedsWithin(Patience.WITHIN);
            assertThat(node.exitValue()).isEqualTo(1);
            assertThat(Files.readAllLines(output))
                    .filteredOn(line -> line.contains("ERROR"))
                    .singleElement()
                    .asString()
                    .contains("stopping this node: the cluster port has failed: java.io.IOException: planned");
        } finally {
            node.destroyForcibly();
        }
    }

    static final class FailsAtEndOfInput {
        private FailsAtEndOfInput() {}

        public static void main(String[] args) throws IOException {
            new Thread(() -> Main.main(args)).start();
            System.in.readAllBytes();
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (thread.getName().equals("cluster-port")) {
                    thread.getUncaughtExceptionHandler().uncaughtException(thread, new IOException("planned"));
                }
            }
        }
    }

    private void assertStops(String listener, ThrowingConsumer<Broker> fault) throws Throwable {
        Map<String, String> settings = Map.of(
                "log.dirs",
                folder.toString(),
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "sluice.http.listen",
                "127.0.0.1:0",
                "sluice.sql.listen",
                "127.0.0.1:" + ReservedPorts.next());
        try (LogLines log = new LogLines("io.sluice.node.assembly");
                Broker broker = Broker.start(BrokerSettings.parse(NodeSettings.of(settings)))) {
            fault.accept(broker);

            assertThat(broker.whenStopped()).succeedsWithin(Patience.WITHIN);
            List<String> reasons = log.containing("stopping this node");
            assertThat(reasons).singleElement().asString().contains(listener + " has failed: ");
        }
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
