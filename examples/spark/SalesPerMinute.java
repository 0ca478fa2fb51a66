/* SPDX-License-Identifier: Apache-2.0 */
import org.apache.spark.sql.SparkSession;

/** Sums sales by item and minute: SalesPerMinute BOOTSTRAP FOLDER. See docs/guides/flink-and-spark.md. */
public class SalesPerMinute {
    public static void main(String[] args) throws Exception {
        SparkSession spark = SparkSession.builder()
                .master("local[2]")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.ui.enabled", false)
                .config("spark.log.level", "WARN")
                .config("spark.sql.session.timeZone", "UTC")
                .config("spark.sql.shuffle.partitions", 2)
                .getOrCreate();

        spark.readStream()
                .format("kafka")
                .option("kafka.bootstrap.servers", args[0])
                .option("kafka.isolation.level", "read_committed")
                .option("subscribe", "sales")
                .option("startingOffsets", "earliest")
                .load()
                .selectExpr("from_json(CAST(value AS STRING), 'item STRING, quantity BIGINT, sold TIMESTAMP') AS sale")
                .select("sale.*")
                .withWatermark("sold", "1 day")
                .createTempView("sales");

        spark.sql("""
                SELECT item, date_format(window.start, 'yyyy-MM-dd HH:mm') AS minute, SUM(quantity) AS quantity
                FROM sales
                GROUP BY item, window(sold, '1 minute')""")
                .selectExpr("concat(item, '@', minute) AS key", "to_json(struct(*)) AS value")
                .writeStream()
                .outputMode("update")
                .format("kafka")
                .option("kafka.bootstrap.servers", args[0])
                .option("topic", "spark-sums")
                .option("checkpointLocation", args[1])
                .start()
                .awaitTermination();
    }
}
