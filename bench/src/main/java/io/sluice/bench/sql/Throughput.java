/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.sql;

import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.zip.CRC32C;

/** A query and its hand-written equal take turns on the same input. Each keeps its JVM, and the first turn warms it up. */
public final class Throughput {
    private final MeasuredNode node;
    private final Workload workload;
    private final int records;

    private Throughput(MeasuredNode node, Workload workload, int records) {
        this.node = node;
        this.workload = workload;
        this.records = records;
    }

    public static void main(String[] args) throws IOException, ExecutionException, InterruptedException {
        Options options = new Options(args);
        Workload workload = Workload.valueOf(options.text("workload"));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms128m",
                "-Xmn64m",
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:InlineSmallCode=1000",
                "-XX:FreqInlineSize=200",
                "-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"),
                "-cp",
                System.getProperty("java.class.path"),
                HandWritten.class.getName()));
        command.addAll(List.of(args));
        Process peer = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (MeasuredNode node = new MeasuredNode(options)) {
            int records = options.number("records", 0);
            boolean avro = workload == Workload.AVRO;
            int schemaId = avro ? node.http.register("orders-value", Shop.ORDER.toString()) : 0;
            node.run(Shop.definitions(avro));
            Shop.write(node.bootstrap, records, options.number("customers", 0), schemaId);
            for (int round = 0; round <= options.number("rounds", 0); round++) {
                new Throughput(node, workload, records).compare(round, peer);
            }
        } finally {
            peer.destroyForcibly();
        }
    }

    private void compare(int round, Process peer) throws ExecutionException, InterruptedException {
        String ours = "sql_" + round;
        double sql = microseconds(node.sqlProcess(), () -> node.run(workload.statement(ours)));
        node.run(workload.drop(ours));

        String theirs = "java_" + round;
        node.createTopic(theirs);
        PrintStream commands = new PrintStream(peer.getOutputStream(), true, StandardCharsets.UTF_8);
        double java = microseconds(new ServerProcess(peer.pid()), () -> commands.println(theirs));
        commands.println();

        LongSummaryStatistics output = checksums(ours);
        LongSummaryStatistics expected = checksums(theirs);
        if (output.getCount() == 0 || !output.toString().equals(expected.toString())) {
            throw new IllegalStateException("the outputs differ: " + output + " and " + expected);
        }
        new Figures(round == 0 ? "warm-up" : "round " + round, workload.name())
                .with("sql_us", sql)
                .with("java_us", java)
                .with("ratio", java / sql)
                .with("equal_rows", output.getCount())
                .print();
    }

    /** The CPU of the whole process for each record, from the start of the job to its last commit. */
    private double microseconds(ServerProcess process, Runnable start) throws ExecutionException, InterruptedException {
        double before = process.cpuSeconds();
        start.run();
        node.awaitCommit("orders", records, committed -> {});
        return (process.cpuSeconds() - before) * 1e6 / records;
    }

    /** Of each record's key, time and value without the id of its schema. Of a table, only the last row of a key counts. */
    private LongSummaryStatistics checksums(String topic) {
        LongSummaryStatistics stream = new LongSummaryStatistics();
        Map<ByteBuffer, Long> table = new HashMap<>();
        node.read(topic, record -> {
            CRC32C sum = new CRC32C();
            sum.update(record.key());
            sum.update(ByteBuffer.allocate(8).putLong(0, record.timestamp()));
            sum.update(Arrays.copyOfRange(record.value(), workload == Workload.AVRO ? 5 : 0, record.value().length));
            stream.accept(sum.getValue());
            table.put(ByteBuffer.wrap(record.key()), sum.getValue());
        });
        return workload == Workload.WINDOWS
                ? table.values().stream().mapToLong(Long::longValue).summaryStatistics()
                : stream;
    }
}
