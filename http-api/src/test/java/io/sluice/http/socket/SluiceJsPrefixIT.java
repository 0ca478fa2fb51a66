/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.http.testing.NodeScript;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The addresses that {@code sluice.js} uses behind a proxy. The script replaces the network. */
class SluiceJsPrefixIT {
    @Test
    void everyRequestKeepsThePrefixAndAByeDoesNotLeadPastTheProxy(@TempDir Path folder) throws Exception {
        NodeScript node = NodeScript.start(folder, """
                import { subscribe, produce } from './sluice.mjs';
                const fetch = async (url) => {
                  console.log(String(url));
                  return new Response('{"ticket": "t", "results": []}');
                };
                const bye = { type: 'bye', reconnect: true, to: ['wss://127.0.0.1:2/v1/subscribe'] };
                class Stopping {
                  constructor(url) {
                    console.log(url);
                    setTimeout(() => this.onopen());
                    setTimeout(() => this.onmessage({ data: JSON.stringify(bye) }));
                  }
                }
                for (const path of ['/sluice', '/sluice/', '/sluice/v1/subscribe']) {
                  const url = 'https://127.0.0.1:8443' + path;
                  const options = { topic: 'a', retries: 1, credentials: { token: 't' }, fetch, WebSocket: Stopping };
                  await produce(url, 'a', [], { fetch });
                  await subscribe(url, options).next().catch((error) => console.log(error.code));
                }
                """);

        String connect = "https://127.0.0.1:8443/sluice/v1/tickets wss://127.0.0.1:8443/sluice/v1/subscribe ";
        String each = "https://127.0.0.1:8443/sluice/v1/topics/a/records " + connect + connect + "CONNECTION_LOST";
        assertThat(String.join(" ", node.output())).isEqualTo(String.join(" ", each, each, each));
    }

    @Test
    void aPathThatIsNoPrefixIsTheAddressOfTheSocket(@TempDir Path folder) throws Exception {
        NodeScript node = NodeScript.start(folder, """
                import { subscribe, produce } from './sluice.mjs';
                const fetch = async ({ pathname }) => {
                  console.log(pathname);
                  return new Response('{"ticket": "t", "results": []}', { status: pathname.startsWith('/v1/') ? 200 : 404 });
                };
                class Dropping {
                  constructor(url) {
                    const { pathname } = new URL(url);
                    console.log(pathname);
                    setTimeout(() => {
                      if (pathname === '/live') this.onopen();
                      this.onclose({ code: 1006 });
                    });
                  }
                }
                const run = (path, options) => subscribe('wss://127.0.0.1' + path, { topic: 'a', fetch, WebSocket: Dropping, ...options })
                  .next().catch((error) => console.log(error.code));
                await run('/live', { retries: 1, credentials: { token: 't' } });
                await run('/down', { retries: 1 });
                await produce('wss://127.0.0.1/live', 'a', [], { fetch });
                """);

        assertThat(String.join(" ", node.output()))
                .isEqualTo("/live/v1/tickets /v1/tickets /live/v1/subscribe"
                        + " /v1/tickets /live /v1/tickets /live CONNECTION_LOST"
                        + " /down/v1/subscribe /down /down/v1/subscribe /down CONNECTION_LOST"
                        + " /live/v1/topics/a/records /v1/topics/a/records");
    }
}
