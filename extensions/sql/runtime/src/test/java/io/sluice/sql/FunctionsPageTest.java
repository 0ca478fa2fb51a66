/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.aggregate.Aggregates;
import io.sluice.sql.function.Documentation;
import io.sluice.sql.function.Functions;
import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps {@code docs/reference/sql-functions.md} true. {@code -Dsluice.docs.write=true} writes it anew. */
class FunctionsPageTest {
    private static final Path PAGE = Checkout.file("docs/reference/sql-functions.md");
    private static final String MARK = "<!-- The rest is generated from the declarations of the functions. -->\n";

    @Test
    void thePageHasEachFunctionAsItIsDeclared() throws IOException {
        StringBuilder generated = new StringBuilder();
        String group = "";
        for (Documentation function : Stream.concat(Functions.all().stream(), Aggregates.all().stream())
                .toList()) {
            if (!function.group().equals(group)) {
                group = function.group();
                generated.append("\n## ").append(group).append("\n\n| function | description |\n|---|---|\n");
            }
            generated
                    .append(function.signatures().stream()
                            .map(form -> "`" + form.replace("`", "\"") + "`")
                            .collect(Collectors.joining("<br>", "| ", " | ")))
                    .append(function.description().replace("|", "\\|"))
                    .append(" |\n");
        }
        String page = Files.readString(PAGE);
        String expected = page.substring(0, page.indexOf(MARK) + MARK.length()) + generated;
        if (Boolean.getBoolean("sluice.docs.write")) {
            Files.writeString(PAGE, expected);
        }

        assertThat(Files.readString(PAGE)).isEqualTo(expected);
    }
}
