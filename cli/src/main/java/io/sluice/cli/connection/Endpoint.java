/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The HTTP port of a node, with the user's certificates and login.
 *
 * @param timeout what {@code --timeout} allows
 */
public record Endpoint(URI address, HttpClient http, Optional<String> authorization, Duration timeout) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[[0:]+1]");

    static Endpoint of(URI address, HttpLogin login, Duration timeout) {
        Optional<String> authorization = login.authorization();
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        if (address.getScheme().equals("https")) {
            builder.sslContext(login.tls());
        } else if (authorization.isPresent() && !isLoopback(address)) {
            throw CommandFailure.failed("the login would go to " + address + " unencrypted; the node needs HTTPS");
        }
        return new Endpoint(address, builder.build(), authorization, timeout);
    }

    static boolean isLoopback(URI address) {
        return LOOPBACK.matcher(String.valueOf(address.getHost())).matches();
    }

    /** Without the login. */
    @Override
    public String toString() {
        return address.toString();
    }
}
