/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.sql;

/** A job in SQL. {@link HandWritten} has the same in Java. */
enum Workload {
    FILTER("STREAM", "SELECT customer, item, amount FROM orders WHERE amount > 900"),
    WINDOWS(
            "TABLE",
            "SELECT customer, COUNT(*) AS orders, SUM(amount) AS total FROM orders"
                    + " WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 10 SECONDS) GROUP BY customer"),
    JOIN("STREAM", "SELECT o.customer, item, amount, country FROM orders o JOIN customers c ON o.customer = c.id"),
    AVRO(FILTER.kind, FILTER.query);

    private final String kind;
    private final String query;

    Workload(String kind, String query) {
        this.kind = kind;
        this.query = query;
    }

    String statement(String sink) {
        return "SET 'auto.offset.reset' = 'earliest'; CREATE %s %s WITH (kafka_topic = '%s') AS %s"
                .formatted(kind, sink, sink, query);
    }

    String drop(String sink) {
        return "DROP " + kind + " " + sink;
    }
}
