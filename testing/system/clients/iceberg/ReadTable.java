/* SPDX-License-Identifier: Apache-2.0 */
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.iceberg.CatalogUtil;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.data.IcebergGenerics;
import org.apache.iceberg.data.Record;
import org.apache.iceberg.io.CloseableIterable;

/** Prints the columns id and item of a table with Iceberg's own reader. Its argument is the connector's properties file. */
public final class ReadTable {
    private static final String CATALOG = "iceberg.catalog.";

    public static void main(String[] args) throws Exception {
        Properties settings = new Properties();
        try (Reader in = Files.newBufferedReader(Path.of(args[0]))) {
            settings.load(in);
        }
        Map<String, String> catalog = new HashMap<>();
        settings.stringPropertyNames().stream()
                .filter(key -> key.startsWith(CATALOG))
                .forEach(key -> catalog.put(key.substring(CATALOG.length()), settings.getProperty(key)));
        Table table = CatalogUtil.buildIcebergCatalog("iceberg", catalog, null)
                .loadTable(TableIdentifier.parse(settings.getProperty("iceberg.tables")));
        try (CloseableIterable<Record> rows = IcebergGenerics.read(table).build()) {
            rows.forEach(row -> System.out.println(row.getField("id") + " " + row.getField("item")));
        }
        System.exit(0);
    }
}
