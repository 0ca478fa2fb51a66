/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("connect")
class PostgresDifferentialIT extends DifferentialCases {
    @Override
    Server startServer(Path folder) throws IOException {
        return new PostgresServer(folder);
    }

    @Override
    List<String> installations() {
        return List.of("jdbc postgres");
    }
}
