/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.catalog;

import java.util.Optional;

/**
 * How a query is doing, as the process that runs it tells the others. The names of the components are stored data.
 *
 * @param member the process. Its word counts only while the query is placed on it
 * @param statement the hash of the query's text, which tells a replacement from the query before it
 * @param state as in {@code SHOW QUERIES}
 */
public record QueryStatus(String member, int statement, String state, Optional<String> reason) {}
