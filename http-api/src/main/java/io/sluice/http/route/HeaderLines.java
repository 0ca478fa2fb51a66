/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Headers that come in several lines. Akka gives the first line only, and no part of a request may be ignored: the lines of a list belong together
 * (RFC 9110, 5.3), and lines that contradict each other are refused.
 */
public final class HeaderLines {
    /** The headers with one value that this server acts on. Akka itself checks Host, Content-Type and Content-Length. */
    private static final Set<String> SINGLE = Set.of(
            "access-control-request-method",
            "authorization",
            "last-event-id",
            "origin",
            "sec-fetch-mode",
            "sec-fetch-site",
            "sluice-client-id",
            "sluice-forwarded-by");

    private HeaderLines() {}

    /** The value of a header that is a list: all its lines, separated by commas. */
    public static Optional<String> joined(HttpRequest request, String name) {
        String joined = null;
        for (HttpHeader header : request.getHeaders()) {
            if (header.name().equalsIgnoreCase(name)) {
                joined = joined == null ? header.value() : joined + ", " + header.value();
            }
        }
        return Optional.ofNullable(joined);
    }

    /** @throws ProblemException if a header that can have only one value has several; the message quotes none, as they may be secret */
    public static void requireNoContradiction(HttpRequest request) {
        Map<String, HttpHeader> seen = new HashMap<>();
        for (HttpHeader header : request.getHeaders()) {
            HttpHeader earlier =
                    SINGLE.contains(header.lowercaseName()) ? seen.put(header.lowercaseName(), header) : null;
            if (earlier != null && !earlier.value().equals(header.value())) {
                throw Problem.of(
                                ProblemKind.BAD_PARAMETER,
                                "The header " + header.name() + " is given more than once, with different values.")
                        .asException();
            }
        }
    }
}
