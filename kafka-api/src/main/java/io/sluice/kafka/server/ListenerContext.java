/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.sluice.security.quota.Quotas;
import java.util.concurrent.Semaphore;

/**
 * What all connections of a broker share. Thread-safe.
 *
 * @param loginMemory bytes for large requests of clients that are not authenticated yet
 */
record ListenerContext(
        ListenerLimits limits,
        RequestMemory memory,
        Semaphore loginMemory,
        ListenerMetrics metrics,
        ConnectionLog log,
        RequestDispatcher dispatcher,
        OpenConnections connections,
        Quotas quotas) {}
