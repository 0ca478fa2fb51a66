/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import org.junit.jupiter.api.Tag;

/** TLS listeners with the JDK's engine. */
@Tag("slow")
class JdkTlsIT extends TlsIT {
    @Override
    String engine() {
        return "JDK";
    }
}
