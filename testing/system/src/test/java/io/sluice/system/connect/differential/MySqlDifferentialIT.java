/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;

@Tag("connect")
@Tag("soak")
class MySqlDifferentialIT extends DifferentialCases {
    @Override
    Server startServer(Path folder) throws IOException {
        return new MySqlServer(folder);
    }

    @Override
    List<String> installations() {
        return List.of("jdbc --with mysql", "mysql");
    }

    /** MySQL logs whole rows. */
    @Override
    Set<HardType> typesThatNeedFullIdentity() {
        return Set.of();
    }
}
