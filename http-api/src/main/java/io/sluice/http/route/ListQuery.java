/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The parameters {@code search}, {@code offset} and {@code limit} of a list. A page begins at a place and not behind a
 * name, because a list may be sorted by figures.
 *
 * @param search in lower case
 */
public record ListQuery(String search, int offset, int limit) {
    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 1_000;

    public static ListQuery of(Exchange exchange) {
        return new ListQuery(
                exchange.query("search").orElse("").toLowerCase(Locale.ROOT),
                (int) exchange.query("offset", 0, 0, Integer.MAX_VALUE),
                (int) exchange.query("limit", LIMIT_DEFAULT, 1, LIMIT_MAX));
    }

    /** Whether one of the texts contains the search, in upper or lower case. Nulls are ignored. */
    public boolean finds(String... texts) {
        return search.isEmpty()
                || Stream.of(texts)
                        .anyMatch(text ->
                                text != null && text.toLowerCase(Locale.ROOT).contains(search));
    }

    /** The members {@code name} and {@code total} of a response. Only the items of the page are described. */
    public <T> Map<String, Object> page(String name, List<T> all, Function<T, ?> description) {
        Map<String, Object> page = new LinkedHashMap<>();
        page.put(name, all.stream().skip(offset).limit(limit).map(description).toList());
        page.put("total", all.size());
        return page;
    }
}
