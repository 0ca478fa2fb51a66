/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.http.testing.Web;
import io.sluice.testing.Patience;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WaitingLeaseIT {
    @Test
    void aConnectionThatWaitsAfterAChunkedBodyIsNotIdle(@TempDir Path data) throws Exception {
        try (Web web = Web.start(data, Map.of("sluice.http.idle.timeout.ms", "8000"))) {
            web.send("POST", "/v1/topics", "{\"name\": \"t\"}");
            String lease = "{\"topics\": [\"t\"], \"wait\": 12000}";
            String request = "POST /v1/queues/q/lease HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n"
                    + "Transfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(lease.length()) + "\r\n" + lease
                    + "\r\n0\r\n\r\n";
            try (var socket = new Socket(
                            InetAddress.getLoopbackAddress(),
                            web.server.address().getPort());
                    var answer = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))) {
                socket.setSoTimeout((int) Patience.WITHIN.toMillis());

                socket.getOutputStream().write(request.getBytes(US_ASCII));

                assertThat(answer.readLine()).startsWith("HTTP/1.1 200 ");
            }
        }
    }
}
