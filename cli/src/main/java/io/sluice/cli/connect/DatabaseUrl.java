/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.cli.connection.CommandFailure;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code --from} or {@code --to}. {@link java.net.URI} can't read several hosts or a host with an underscore, and its errors would repeat a
 * password.
 *
 * @param user empty if there is none, like {@code password} and {@code database}
 * @param servers {@code HOST[:PORT]}, or several with commas
 * @param path as typed: empty, or with its slash
 * @param query the parameters as typed, without those for the login
 */
record DatabaseUrl(
        String option, String scheme, String user, String password, String servers, String path, List<String> query) {
    private static final String SERVER = "(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::\\d{1,5})?";
    private static final Pattern URL = Pattern.compile("(?:jdbc:)?(?<scheme>[\\w+]+)://"
            + "(?:(?<user>[^:/]*)(?::(?<password>[^/]*))?@)?"
            + "(?<servers>" + SERVER + "(?:," + SERVER + ")*)(?<path>/[^/?@]*)?(?:\\?(?<query>.*))?");
    private static final Pattern STORE = Pattern.compile("(?<scheme>s3|file(?=:///))://"
            + "(?:(?<user>[^:/]*)(?::(?<password>[^/]*))?@)?"
            + "(?<servers>[\\w.-]*)(?<path>/[^?]*)?(?:\\?(?<query>.*))?");
    private static final Pattern PORT = Pattern.compile(":(\\d+)$");

    static DatabaseUrl parse(String option, String text) {
        boolean isStore = text.strip().matches("(?is)(s3|file):.*");
        Matcher url = (isStore ? STORE : URL).matcher(text.strip());
        if (!url.matches()) {
            throw CommandFailure.usage(option + ": must be like "
                    + (isStore ? "s3://KEY-ID@BUCKET/PREFIX or file:///FOLDER" : "postgres://USER@HOST:PORT/DATABASE"));
        }
        String user = group(url, "user");
        String password = group(url, "password");
        List<String> query = new ArrayList<>();
        for (String parameter : group(url, "query").split("&", -1)) {
            if (parameter.startsWith("user=")) {
                user = parameter.substring("user=".length());
            } else if (parameter.startsWith("password=")) {
                password = parameter.substring("password=".length());
            } else if (!parameter.isEmpty()) {
                query.add(parameter);
            }
        }
        return new DatabaseUrl(
                option,
                url.group("scheme").toLowerCase(Locale.ROOT),
                decode(option, user),
                decode(option, password),
                url.group("servers"),
                group(url, "path"),
                List.copyOf(query));
    }

    String database() {
        return decode(option, path.replaceFirst("^/", ""));
    }

    /** @throws CommandFailure if there are several */
    String host() {
        if (servers.contains(",")) {
            throw CommandFailure.usage(option + ": name one server");
        }
        return PORT.matcher(servers).replaceFirst("");
    }

    String port(int usual) {
        Matcher port = PORT.matcher(servers);
        return port.find() ? port.group(1) : Integer.toString(usual);
    }

    Map<String, String> parameters() {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String parameter : query) {
            String[] parts = parameter.split("=", 2);
            parameters.put(decode(option, parts[0]), parts.length == 1 ? "true" : decode(option, parts[1]));
        }
        return parameters;
    }

    /** The same address with another scheme, and without the login. */
    String as(String otherScheme) {
        return otherScheme + "://" + servers + (path.isEmpty() ? "/" : path)
                + (query.isEmpty() ? "" : "?" + String.join("&", query));
    }

    @Override
    public String toString() {
        return as(scheme);
    }

    private static String group(Matcher url, String name) {
        return Objects.requireNonNullElse(url.group(name), "");
    }

    /** Only a form reads a plus as a space. */
    private static String decode(String option, String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(option + ": write a percent sign as %25");
        }
    }
}
