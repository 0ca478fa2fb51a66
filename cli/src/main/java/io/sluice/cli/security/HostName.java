/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.security;

import io.netty.util.NetUtil;
import io.sluice.settings.ClusterSettings.HostPort;
import java.util.Locale;
import java.util.regex.Pattern;

/** A DNS name, a wildcard such as {@code *.example.com}, or an IP address, for a certificate. */
public record HostName(String text) {
    private static final Pattern DNS =
            Pattern.compile("(\\*\\.)?[A-Za-z0-9][A-Za-z0-9-]*(\\.[A-Za-z0-9][A-Za-z0-9-]*)*");

    /** @throws IllegalArgumentException if the text is none of these */
    public HostName {
        if (!DNS.matcher(text).matches() && !NetUtil.isValidIpV6Address(text)) {
            throw new IllegalArgumentException("\"" + text + "\" is not a host name or an IP address");
        }
    }

    public boolean isWildcard() {
        return text.startsWith("*");
    }

    boolean isAddress() {
        return NetUtil.createByteArrayFromIpAddressString(text) != null;
    }

    /** A certificate spells an IPv6 address in full, and a name has no case. */
    String normalized() {
        return isAddress()
                ? NetUtil.toAddressString(NetUtil.createInetAddressFromIpAddressString(text))
                : text.toLowerCase(Locale.ROOT);
    }

    boolean isLoopback() {
        return isAddress()
                ? NetUtil.createInetAddressFromIpAddressString(text).isLoopbackAddress()
                : text.equalsIgnoreCase("localhost");
    }

    String withPort(int port) {
        return new HostPort(text, port).toString();
    }
}
