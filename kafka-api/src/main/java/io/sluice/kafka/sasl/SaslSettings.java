/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.sasl;

import io.sluice.settings.ListenerSettings;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How the clients of one listener log in.
 *
 * @param frameBytesMax the largest request before the login is complete
 * @param sessionMsMax by mechanism; 0 if only the credential limits a session
 * @param required false if the listener does not use SASL, and so accepts only derived logins
 */
public record SaslSettings(
        List<String> mechanisms,
        int frameBytesMax,
        Map<String, Long> sessionMsMax,
        int failureDelayMs,
        boolean required) {
    public static SaslSettings of(ListenerSettings settings) {
        return new SaslSettings(
                settings.mechanisms(),
                settings.intValue("sasl.server.max.receive.size"),
                settings.mechanisms().stream()
                        .distinct()
                        .collect(Collectors.toUnmodifiableMap(
                                mechanism -> mechanism,
                                mechanism -> settings.forMechanism(mechanism).longValue("connections.max.reauth.ms"))),
                settings.intValue("connection.failed.authentication.delay.ms"),
                settings.protocol().isSasl());
    }
}
