/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.connection;

import io.sluice.settings.value.Principal;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * What the listener knows of a client before its first packet, so that a connection needs to know nothing of TLS or WebSocket.
 *
 * @param listener {@code mqtt} or {@code mqtts}; also the name for {@code Security.checkPassword}
 * @param address of the client
 * @param requiresLogin whether a client with neither credentials nor a certificate must be refused
 * @param certificate the principal of a verified client certificate
 */
public record Peer(
        String listener,
        InetSocketAddress address,
        boolean tls,
        boolean webSocket,
        boolean requiresLogin,
        Optional<Principal> certificate) {}
