/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

/** Why the listener ends a connection: the tag {@code reason} of {@code sluice.mqtt.sockets.closed}. */
enum CloseReason {
    CONNECT_TIMEOUT,
    PACKET_TIMEOUT,
    TOO_LARGE,
    MEMORY,
    BAD_PACKET,
    TLS,
    WEBSOCKET
}
