/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import java.net.InetSocketAddress;

/**
 * Where a node serves the protocols other than Kafka's.
 *
 * @param http its URL
 */
public record Endpoints(String http, InetSocketAddress mqtt) {}
