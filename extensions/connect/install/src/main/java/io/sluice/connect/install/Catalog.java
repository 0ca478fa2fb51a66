/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The plugins and drivers that have a short name, in the versions that Sluice is tested with. */
final class Catalog {
    /** Sluice's own connectors. A node keeps the copies of this jar at its own version. */
    static final String CONNECTORS_JAR = "sluice-connectors.jar";

    private static final String DEBEZIUM = ":3.7.1.Final";
    private static final String ICEBERG = ":1.12.0";
    private static final String HADOOP = ":3.5.0";
    private static final String POSTGRES_DRIVER = "org.postgresql:postgresql:42.7.13";
    private static final Map<String, String> DRIVERS =
            Map.of("postgres", POSTGRES_DRIVER, "mysql", "com.mysql:mysql-connector-j:26.10.0");

    private final List<Recipe> recipes;

    /** @param libraries {@code lib/connect} of the distribution */
    Catalog(Path libraries) {
        // These use the worker's Jackson, so it always has the version that they were built with.
        List<Path> own = List.of(libraries.resolve(CONNECTORS_JAR));
        recipes = List.of(
                new Recipe(
                        "postgres",
                        List.of("io.debezium:debezium-connector-postgres" + DEBEZIUM),
                        List.of(),
                        List.of(new Provider(Provider.SOURCE, "io.debezium.connector.postgresql.PostgresConnector"))),
                new Recipe(
                        "mysql",
                        List.of("io.debezium:debezium-connector-mysql" + DEBEZIUM),
                        List.of(),
                        List.of(new Provider(Provider.SOURCE, "io.debezium.connector.mysql.MySqlConnector"))),
                iceberg(),
                new Recipe(
                        "file",
                        List.of("org.apache.kafka:connect-file:4.3.1"),
                        List.of(),
                        List.of(
                                new Provider(
                                        Provider.SOURCE, "org.apache.kafka.connect.file.FileStreamSourceConnector"),
                                new Provider(Provider.SINK, "org.apache.kafka.connect.file.FileStreamSinkConnector"))),
                new Recipe("jdbc", List.of(POSTGRES_DRIVER), own, List.of(own(Provider.SINK, "jdbc.JdbcSink"))),
                new Recipe(
                        "elasticsearch",
                        List.of(),
                        own,
                        List.of(own(Provider.SINK, "elasticsearch.ElasticsearchSink"))),
                new Recipe(
                        "mongodb",
                        List.of("org.mongodb:mongodb-driver-sync:5.15.0"),
                        own,
                        List.of(own(Provider.SOURCE, "mongodb.MongoSource"), own(Provider.SINK, "mongodb.MongoSink"))));
    }

    /** With S3, the file formats, and the driver for a catalog in PostgreSQL. */
    private static Recipe iceberg() {
        return new Recipe(
                "iceberg",
                List.of(
                        "org.apache.iceberg:iceberg-kafka-connect" + ICEBERG,
                        "org.apache.iceberg:iceberg-aws" + ICEBERG,
                        "org.apache.iceberg:iceberg-aws-bundle" + ICEBERG,
                        "org.apache.iceberg:iceberg-parquet" + ICEBERG,
                        "org.apache.iceberg:iceberg-orc" + ICEBERG,
                        "org.apache.hadoop:hadoop-client-api" + HADOOP,
                        "org.apache.hadoop:hadoop-client-runtime" + HADOOP,
                        POSTGRES_DRIVER),
                List.of(),
                List.of(new Provider(Provider.SINK, "org.apache.iceberg.connect.IcebergSinkConnector")));
    }

    private static Provider own(String service, String name) {
        return new Provider(service, "io.sluice.connectors." + name + "Connector");
    }

    Optional<Recipe> plugin(String name) {
        return recipes.stream().filter(recipe -> recipe.name().equals(name)).findFirst();
    }

    List<String> plugins() {
        return recipes.stream().map(Recipe::name).toList();
    }

    /** The coordinates that each plugin and each driver downloads. {@link Checksums} has all their jars. */
    List<List<String>> downloads() {
        return Stream.concat(
                        recipes.stream().map(Recipe::artifacts),
                        DRIVERS.values().stream().map(List::of))
                .filter(artifacts -> !artifacts.isEmpty())
                .toList();
    }

    /** The coordinates of a JDBC driver. */
    static Optional<String> driver(String name) {
        return Optional.ofNullable(DRIVERS.get(name));
    }

    static List<String> drivers() {
        return DRIVERS.keySet().stream().sorted().toList();
    }
}
