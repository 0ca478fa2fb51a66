/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

/** TLS listeners with the JDK's engine. */
class JdkTlsIT extends TlsIT {
    @Override
    String engine() {
        return "JDK";
    }
}
