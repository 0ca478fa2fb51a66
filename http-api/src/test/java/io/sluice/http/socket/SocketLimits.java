/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import java.time.Duration;

/** The default options with other limits, which may be lower than the settings allow. */
final class SocketLimits {
    private int connections = SocketOptions.DEFAULTS.maxConnections();
    private int connectionsPerAddress = SocketOptions.DEFAULTS.maxConnectionsPerAddress();
    private int frameBytes = SocketOptions.DEFAULTS.maxFrameBytes();
    private int recordsBytes = SocketOptions.DEFAULTS.maxRecordsBytes();
    private Duration keepAlive = SocketOptions.DEFAULTS.keepAlive();
    private Duration progress = SocketOptions.DEFAULTS.progressInterval();

    private SocketLimits() {}

    static SocketOptions withMaxConnections(int all, int perAddress) {
        var limits = new SocketLimits();
        limits.connections = all;
        limits.connectionsPerAddress = perAddress;
        return limits.options();
    }

    static SocketOptions withIntervals(Duration keepAlive, Duration progress) {
        var limits = new SocketLimits();
        limits.keepAlive = keepAlive;
        limits.progress = progress;
        return limits.options();
    }

    static SocketOptions withMaxBytes(int frame, int records) {
        var limits = new SocketLimits();
        limits.frameBytes = frame;
        limits.recordsBytes = records;
        return limits.options();
    }

    private SocketOptions options() {
        return new SocketOptions(
                connections,
                connectionsPerAddress,
                SocketOptions.DEFAULTS.maxSubscriptions(),
                frameBytes,
                recordsBytes,
                SocketOptions.DEFAULTS.maxProduceBytes(),
                SocketOptions.DEFAULTS.maxPendingBytes(),
                keepAlive,
                progress,
                SocketOptions.DEFAULTS.allowedOrigins(),
                SocketOptions.DEFAULTS.grace());
    }
}
