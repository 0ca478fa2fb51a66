/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.net.IDN;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a page was loaded from, as browsers say it in {@code Origin}. People write the same origin in several ways ({@code HTTPS://Example.org:443/}); here it
 * is always the same, as the URL standard has it: scheme and host in lower case, the usual port in the place of none, names in ASCII.
 *
 * @param host an IPv6 address is in brackets; empty for {@code file://}, which some apps send
 * @param port -1 if none was given, and the scheme has no usual one
 */
public record PageOrigin(String scheme, String host, int port) {
    private static final Pattern FORM =
            Pattern.compile("([a-z][a-z0-9+.-]*)://(\\[[0-9a-f:.]+]|[^\\s/?#@:*%\\\\\\[\\]]+)(?::(\\d{1,5}))?/?");
    private static final Pattern FILE = Pattern.compile("file:///?");
    private static final Map<String, Integer> USUAL_PORTS = Map.of("http", 80, "https", 443);
    private static final int PORT_MAX = 65_535;

    /** Empty if the text is no origin: without a scheme, or with a path behind it. */
    public static Optional<PageOrigin> parse(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (FILE.matcher(lower).matches()) {
            return Optional.of(new PageOrigin("file", "", -1));
        }
        Matcher form = FORM.matcher(lower);
        if (!form.matches()) {
            return Optional.empty();
        }
        String scheme = form.group(1);
        int port = form.group(3) == null ? USUAL_PORTS.getOrDefault(scheme, -1) : Integer.parseInt(form.group(3));
        return port > PORT_MAX ? Optional.empty() : host(form.group(2)).map(host -> new PageOrigin(scheme, host, port));
    }

    private static Optional<String> host(String host) {
        try {
            // nothing is looked up: what is in brackets is an address
            return Optional.of(
                    host.startsWith("[")
                            ? "[" + InetAddress.getByName(host).getHostAddress() + "]"
                            : IDN.toASCII(host, IDN.ALLOW_UNASSIGNED));
        } catch (UnknownHostException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether an address is the one of this origin; which of {@code http} and {@code https} is spoken there is not known behind a proxy. */
    public boolean isAt(String hostAndPort) {
        return parse(scheme + "://" + hostAndPort).filter(this::equals).isPresent();
    }
}
