/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The MQTT ports. They turn the bytes of a socket into well-formed packets for a connection, which knows nothing of TLS or WebSocket.
 *
 * <pre>
 *   socket - [ TLS ] - RoundFlush - [ WebSocketFrames ] - PacketFraming - Netty's decoder and encoder - the connection
 * </pre>
 */
package io.sluice.mqtt.server;
