/* SPDX-License-Identifier: Apache-2.0 */
/** The connection between two brokers: handshake, framing, limits and reconnection. It does not know what it carries. */
package io.sluice.kafka.link;
