/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.function.Function;

/** Functions that take URLs apart. They only read text, and never open a connection. */
final class UrlFunctions {
    private UrlFunctions() {}

    static Group group() {
        Group group = new Group("URLs");
        group.define(
                        "URL_ENCODE_PARAM",
                        "Escapes text for a query parameter, as an HTML form does. A space becomes `+`.")
                .overload("(text STRING) -> STRING", Implementation.strict((evaluation, v) -> {
                    String encoded = URLEncoder.encode((String) v[0], UTF_8);
                    evaluation.requireSize(encoded.length());
                    return encoded;
                }));
        group.define("URL_DECODE_PARAM", "Reverses `URL_ENCODE_PARAM`. Both `+` and `%20` become a space.")
                .overload("(text STRING) -> STRING", Implementation.unary(String.class, UrlFunctions::decode));
        part(group, "PROTOCOL", "the scheme, such as `https`", Kind.STRING, URI::getScheme);
        part(group, "HOST", "the host", Kind.STRING, URI::getHost);
        part(group, "PORT", "the port", Kind.INTEGER, url -> url.getPort() < 0 ? null : url.getPort());
        part(group, "PATH", "the decoded path, which may be empty", Kind.STRING, URI::getPath);
        part(group, "QUERY", "the decoded text after `?`", Kind.STRING, URI::getQuery);
        part(group, "FRAGMENT", "the decoded text after `#`", Kind.STRING, URI::getFragment);
        group.define(
                        "URL_EXTRACT_PARAMETER",
                        "Returns the decoded value of the first parameter with this name. A `+` stays. It gives null"
                                + " if the parameter is missing or has no `=`, or if the URL is invalid.")
                .overload(
                        "(url STRING, name STRING) -> STRING",
                        Implementation.strict((e, v) -> parse((String) v[0])
                                .map(URI::getRawQuery)
                                .map(query -> parameter(query, (String) v[1]))
                                .orElse(null)));
        return group;
    }

    private static void part(Group group, String name, String what, Kind kind, Function<URI, Object> read) {
        group.define("URL_EXTRACT_" + name, "Returns " + what + ". It gives null if the URL has none or is invalid.")
                .overload(
                        "(url STRING) -> " + kind,
                        Implementation.unary(
                                String.class, url -> parse(url).map(read).orElse(null)));
    }

    private static Optional<URI> parse(String url) {
        try {
            return Optional.of(new URI(url));
        } catch (URISyntaxException invalid) {
            return Optional.empty();
        }
    }

    private static String parameter(String query, String name) {
        for (String parameter : query.replace("+", "%2B").split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            if (decode(parts[0]).equals(name)) {
                return parts.length == 2 ? decode(parts[1]) : null;
            }
        }
        return null;
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw new RowException(RowException.quote(text) + " has a % without two hex digits");
        }
    }
}
