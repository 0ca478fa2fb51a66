/* SPDX-License-Identifier: Apache-2.0 */
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.api.TableDescriptor;
import org.apache.flink.table.api.TableEnvironment;

/** Sums sales by item and minute, exactly once: SalesPerMinute BOOTSTRAP FOLDER. See docs/guides/flink-and-spark.md. */
public class SalesPerMinute {
    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        TableEnvironment flink = TableEnvironment.create(settings(Files.createDirectories(Path.of(args[1]))));

        flink.createTable("sales", topic("sales", args[0])
                .schema(Schema.newBuilder()
                        .column("item", "STRING")
                        .column("quantity", "BIGINT")
                        .column("sold", "TIMESTAMP(3)")
                        .watermark("sold", "sold - INTERVAL '5' SECOND")
                        .build())
                .option("properties.group.id", "flink")
                .option("properties.isolation.level", "read_committed")
                .option("scan.startup.mode", "earliest-offset")
                .build());

        flink.sqlQuery("""
                SELECT item, DATE_FORMAT(window_start, 'yyyy-MM-dd HH:mm') AS `minute`, SUM(quantity) AS quantity
                FROM TUMBLE(TABLE sales, DESCRIPTOR(sold), INTERVAL '1' MINUTE)
                GROUP BY item, window_start, window_end""")
                .executeInsert(topic("flink-sums", args[0])
                        .option("sink.delivery-guarantee", "exactly-once")
                        .option("sink.transactional-id-prefix", "flink-sums")
                        // Flink's default of an hour is above the broker's transaction.max.timeout.ms.
                        .option("properties.transaction.timeout.ms", "600000")
                        .build())
                .await();
    }

    private static TableDescriptor.Builder topic(String name, String bootstrap) {
        return TableDescriptor.forConnector("kafka")
                .option("topic", name)
                .option("properties.bootstrap.servers", bootstrap)
                .format("json");
    }

    private static Configuration settings(Path checkpoints) throws IOException {
        var settings = new Configuration();
        settings.setString("parallelism.default", "1");
        settings.setString("rest.bind-address", "127.0.0.1");
        settings.setString("jobmanager.bind-host", "127.0.0.1");
        settings.setString("execution.checkpointing.interval", "2 s");
        settings.setString("execution.checkpointing.dir", "file:" + checkpoints.toAbsolutePath());
        settings.setString("execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION");
        newest(checkpoints).ifPresent(last -> settings.setString("execution.state-recovery.path", "file:" + last.toAbsolutePath()));
        return settings;
    }

    /** Only a Flink cluster with high availability looks for its last checkpoint itself. */
    private static Optional<Path> newest(Path checkpoints) throws IOException {
        try (Stream<Path> files = Files.walk(checkpoints)) {
            return files.filter(file -> file.endsWith("_metadata")).max(Comparator.comparing(file -> file.toFile().lastModified()));
        }
    }
}
