/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.plugin;

import java.util.List;

/** Says how to get a class that no plugin has, or what to use instead. */
public final class MissingClass {
    private static final String ARCHIVE = "get its archive from its maker, and run 'sluice connect install FILE'";

    /** The remedy may refer to the groups of the pattern. */
    private record Advice(String names, String remedy) {}

    /** The first that matches applies. */
    private static final List<Advice> WELL_KNOWN = List.of(
            install("(org.apache.kafka.connect.file.)?FileStream(Sink|Source)(Connector)?", "file"),
            install("(io.(confluent.connect|sluice.connectors).jdbc.)?JdbcSink(Connector)?", "jdbc"),
            install("(io.confluent.connect.elasticsearch.)?ElasticsearchSink(Connector)?", "elasticsearch"),
            install("io.sluice.connectors.(elasticsearch|mongodb)\\..*", "$1"),
            install("(org.apache.iceberg.connect.)?IcebergSink(Connector)?", "iceberg"),
            install("io.debezium.connector.postgresql.*|Postgres(Connector)?", "postgres"),
            install("io.debezium.connector.mysql.*|MySql(Connector)?", "mysql"),
            install("io.debezium.connector.([a-z0-9]+)\\..*", "io.debezium:debezium-connector-$1:VERSION"),
            new Advice(
                    "io.debezium.transforms.(Filter|ContentBasedRouter)",
                    "Install the connector's plugin again with '--with io.debezium:debezium-scripting:VERSION', and"
                            + " add a script engine in the same way."),
            new Advice(
                    "io.debezium.*", "Debezium's plugins have it: run 'sluice connect install postgres' on each node."),
            install("com.mongodb.kafka.connect.*", "org.mongodb.kafka:mongo-kafka-connect:VERSION"),
            install("com.snowflake.kafka.connector.*", "com.snowflake:snowflake-kafka-connector:VERSION"),
            instead(".*JdbcSource(Connector)?", "'sluice connect create --from' for PostgreSQL and MySQL"),
            instead(".*JdbcSink(Connector)?", "'sluice connect create --to' for PostgreSQL and MySQL"),
            instead(".*S3Sink(Connector)?", "'sluice connect create --to s3://KEY-ID@BUCKET/PREFIX' for JSON lines"),
            instead(".*(Open|Elastic)[sS]earchSink(Connector)?", "'sluice connect create --to elasticsearch://HOST'"),
            instead("io.confluent.connect.replicator.*ByteArrayConverter", "ByteArrayConverter"),
            instead("io.confluent.connect.replicator.*", "'sluice mirror create'"),
            instead("(io.confluent.connect.protobuf.)?ProtobufConverter", "SchemaConverter to read Protobuf in a sink"),
            instead("io.confluent.connect.transforms.TombstoneHandler", "Filter with the predicate RecordIsTombstone"),
            new Advice(
                    "(io.(confluent|aiven|apicurio|lenses|streamthoughts|tabular)|org.apache.camel|com.(amazonaws"
                            + "|clickhouse|datastax|github.jcustenborder|google|ibm|redis|splunk|wepay))\\..*",
                    "It is not a part of Sluice: " + ARCHIVE + " on each node."));

    private MissingClass() {}

    /** One sentence. */
    public static String remedy(String name) {
        for (Advice advice : WELL_KNOWN) {
            if (name.matches(advice.names())) {
                return name.replaceFirst("^(?:" + advice.names() + ")$", advice.remedy());
            }
        }
        return "Check the name, or add its plugin with 'sluice connect install'.";
    }

    private static Advice install(String names, String plugin) {
        return new Advice(names, "Run 'sluice connect install " + plugin + "' on each node.");
    }

    private static Advice instead(String names, String replacement) {
        return new Advice(names, "Use " + replacement + "; or " + ARCHIVE + ".");
    }
}
