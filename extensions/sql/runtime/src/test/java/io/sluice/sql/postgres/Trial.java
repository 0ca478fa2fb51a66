/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.function.Function;

/**
 * One random case.
 *
 * @param query for PostgreSQL, with one value as its result
 * @param check says how our result differs from PostgreSQL's answer
 */
record Trial(String query, Function<JsonNode, Optional<String>> check) {
    static Trial of(String ours, Outcome outcome, String query) {
        return new Trial(
                query,
                answer -> outcome.agreesWith(answer)
                        ? Optional.empty()
                        : Optional.of(ours + " gives " + outcome + ", and PostgreSQL " + answer));
    }
}
