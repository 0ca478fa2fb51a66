/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.sql;

import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** A process that runs the queries of {@link Nexmark}, one at a time. */
interface Engine {
    String name();

    ServerProcess process();

    /** Returns when the query has been planned and handed over. */
    void start(NexmarkQuery query, String sink) throws IOException;

    void stop(NexmarkQuery query, String sink) throws IOException;

    /** A file of SQL: definitions, and then each query after a line {@code -- query NAME}. */
    record Script(List<String> parts) {
        static Script read(Options options, String file) throws IOException {
            String text = Files.readString(Path.of(options.text("scripts"), file));
            return new Script(Arrays.asList(text.split("(?m)^-- query ", -1)));
        }

        String definitions() {
            return parts.get(0);
        }

        String of(NexmarkQuery query) {
            return parts.stream()
                    .filter(part -> part.startsWith(query + "\n"))
                    .findFirst()
                    .orElseThrow()
                    .substring(query.name().length());
        }
    }

    record Sluice(String name, ServerProcess process, MeasuredNode node, Script script) implements Engine {
        static Sluice of(MeasuredNode node, Options options) throws IOException {
            Script script = Script.read(options, "sluice.sql");
            node.run(script.definitions());
            return new Sluice("sluice", node.sqlProcess(), node, script);
        }

        @Override
        public void start(NexmarkQuery query, String sink) {
            node.run("SET 'auto.offset.reset' = 'earliest'; SET 'sluice.sql.names' = 'as_written';"
                    + script.of(query).replace("${sink}", sink));
        }

        @Override
        public void stop(NexmarkQuery query, String sink) {
            node.run((script.of(query).contains("CREATE TABLE") ? "DROP TABLE " : "DROP STREAM ") + sink);
        }
    }

    /** Talks to {@code FlinkPeer}, which ends when this process does. */
    record Flink(String backend, Process peer, Script script, Options options) implements Engine {
        /** Its JVM has the options of Sluice's SQL process. */
        static Flink of(String backend, Options options) throws IOException {
            Process peer = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xms128m",
                            "-Xmn64m",
                            "-Xmx" + options.text("heap"),
                            "-XX:+UseSerialGC",
                            "-XX:InlineSmallCode=1000",
                            "-XX:FreqInlineSize=200",
                            "-XX:+ExitOnOutOfMemoryError",
                            "-Djava.io.tmpdir=" + options.text("folder"),
                            "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                            "-cp",
                            options.text("flink"),
                            "FlinkPeer")
                    .redirectError(
                            Path.of(options.text("out"), backend + ".log").toFile())
                    .start();
            return new Flink(backend, peer, Script.read(options, "flink.sql"), options);
        }

        @Override
        public String name() {
            return "flink_" + backend;
        }

        @Override
        public ServerProcess process() {
            return new ServerProcess(peer.pid());
        }

        @Override
        public void start(NexmarkQuery query, String sink) throws IOException {
            String sql = (script.definitions() + script.of(query))
                    .replaceAll("(?m)^--.*", "")
                    .replace("${sink}", sink)
                    .replace("${backend}", backend)
                    .replace("${bootstrap}", options.text("bootstrap"))
                    .replace("${folder}", options.text("folder"));
            send(sql.replace('\n', ' '), "running");
        }

        @Override
        public void stop(NexmarkQuery query, String sink) throws IOException {
            send("", "stopped");
        }

        private void send(String command, String expected) throws IOException {
            peer.getOutputStream().write(Shop.bytes(command + "\n"));
            peer.getOutputStream().flush();
            if (!expected.equals(peer.inputReader(StandardCharsets.UTF_8).readLine())) {
                throw new IllegalStateException("Flink has failed: see " + backend + ".log in " + options.text("out"));
            }
        }
    }
}
