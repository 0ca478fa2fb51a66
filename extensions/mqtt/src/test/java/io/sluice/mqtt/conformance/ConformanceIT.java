/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/**
 * The statements of both standards, and the promises of Sluice, as a client sees them. The subjects are nested here so that they share one
 * broker, however the build spreads classes over JVMs.
 */
class ConformanceIT {
    private static ConformanceBroker broker;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        broker = ConformanceBroker.withRoutes(data);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    static ConformanceBroker broker() {
        return broker;
    }

    @Nested
    class Connecting extends ConnectCases {}

    @Nested
    class Publishing extends PublishCases {}

    @Nested
    class Subscribing extends SubscribeCases {}

    @Nested
    class Properties extends PropertyCases {}

    @Nested
    class Retained extends RetainedCases {}

    @Nested
    class Sessions extends SessionCases {}

    @Nested
    class Wills extends WillCases {}

    @Nested
    class FlowControl extends FlowCases {}

    @Nested
    class Shared extends SharedCases {}

    @Nested
    class Devices extends DeviceCases {}

    @Nested
    class BadPackets extends BadPacketCases {}
}
