/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups of null, exact sums and complete distinct counts continue. The script beside the zip has the stored rows. */
@Tag("slow")
@Tag("sql")
class StoredSumsIT {
    @Test
    void theAggregatesContinueFromTheirChangelogs(@TempDir Path data) throws IOException {
        try (StoredNode node = StoredNode.start("version-2-level-15-sums.zip", data)) {
            node.run("""
                    INSERT INTO visits VALUES (NULL, 3001);
                    INSERT INTO accounts VALUES ('ann', NULL, NULL), ('dan', NULL, 2E0);
                    """);

            node.awaitRows("SELECT * FROM by_shop", "[null,3001,4503000500000]");
            node.awaitRows("SELECT * FROM by_bank", "[null,6.0,2.0,1.0]");
        }
    }
}
