/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.http.javadsl.model.MediaType;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.settings.ServerSettings;
import akka.io.Inet;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.sluice.http.socket.SocketOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Akka HTTP's settings of one server. */
final class ServerConfig {
    /** Connections beyond the limit that may be told so at one time; what comes beyond that waits in the kernel. */
    private static final int REFUSED_AT_ONCE = 256;

    private static final int BACKLOG = 1_024;

    /** To Akka it is always UTF-8, whatever charset a request names. */
    private static final MediaType JSON = MediaTypes.customWithOpenCharset("application", "json", Map.of(), false);

    private ServerConfig() {}

    /** @param system configuration of the actor system, for all that is not said here */
    static ServerSettings of(HttpLimits limits, SocketOptions sockets, Config system) {
        Map<String, Object> values = new HashMap<>();
        // What has become a WebSocket or a stream is a connection still.
        long connections = (long) limits.connectionsMax() + sockets.maxConnections() + limits.streamsMax();
        values.put("max-connections", Math.clamp(connections + REFUSED_AT_ONCE, 0, Integer.MAX_VALUE));
        values.put("backlog", BACKLOG);
        // Each endpoint has its own bound, and says what was not done in time; a long poll is no slow request.
        values.put("request-timeout", "infinite");
        values.put("server-header", "");
        values.put("transparent-head-requests", "off");
        values.put("parsing.max-uri-length", limits.uriBytesMax());
        values.put("parsing.max-header-value-length", limits.headerBytesMax());
        // Whoever reads a body says how large it may be.
        values.put("parsing.max-content-length", "infinite");
        values.put("parsing.error-handler", RefusedByParser.class.getName());
        // Anybody can send nonsense: it is answered, and not logged.
        values.put("parsing.error-logging-verbosity", "off");
        values.put("parsing.illegal-header-warnings", "off");
        ServerSettings settings = ServerSettings.create(
                ConfigFactory.parseMap(values).atPath("akka.http.server").withFallback(system));
        return settings.withParserSettings(settings.getParserSettings().withCustomMediaTypes(JSON))
                .withSocketOptions(List.<Inet.SocketOption>of(new SendBuffer(limits.sendBufferBytes())));
    }
}
