/* SPDX-License-Identifier: Apache-2.0 */
/** The Netty handler of an MQTT connection: logins, packets in both versions, keep-alive and quotas. */
package io.sluice.mqtt.connection;
