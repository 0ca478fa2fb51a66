/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.sluice.security.audit.RefusalLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the connections that are closed for cause, and the requests that fail because of a bug. */
final class ConnectionLog {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLog.class);

    private final RefusalLog log = new RefusalLog();

    /** @param reason has the text of a client only after a colon */
    void closed(Connection connection, String reason) {
        log.warn(RefusalLog.causeOf(reason), () -> "connection closed: connection=" + connection + " reason=" + reason);
    }

    void failed(Connection connection, short apiKey, short version, Throwable cause) {
        if (log.isDue(apiKey)) {
            LOG.error("request failed: connection={} apiKey={} version={}", connection, apiKey, version, cause);
        }
    }
}
