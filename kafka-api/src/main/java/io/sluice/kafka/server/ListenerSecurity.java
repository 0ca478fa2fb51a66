/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.sluice.kafka.sasl.SaslSettings;
import io.sluice.node.Node;
import io.sluice.node.net.TlsEngines;
import io.sluice.security.Security;
import io.sluice.settings.ListenerSettings;
import io.sluice.settings.SecurityProtocol;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How the clients of one listener are authenticated.
 *
 * @param timeoutMs from accepting a connection until its principal is known
 */
record ListenerSecurity(
        String name,
        SecurityProtocol protocol,
        Optional<TlsEngines> tls,
        SaslSettings sasl,
        long timeoutMs,
        Security security,
        InstantSource clock) {
    static final String TIMEOUT = "sluice.authentication.timeout.ms";

    private static final Logger LOG = LoggerFactory.getLogger(ListenerSecurity.class);

    static ListenerSecurity of(String name, Node node, InstantSource clock) {
        ListenerSettings settings = node.settings().security().listener(name);
        Optional<TlsEngines> tls = Optional.empty();
        if (settings.protocol().isTls()) {
            tls = Optional.of(new TlsEngines(node.tls(name)));
            LOG.info("the listener {} uses TLS: engine={}", name, tls.get().name());
        }
        return new ListenerSecurity(
                name,
                settings.protocol(),
                tls,
                SaslSettings.of(settings),
                settings.longValue(TIMEOUT),
                node.security(),
                clock);
    }
}
