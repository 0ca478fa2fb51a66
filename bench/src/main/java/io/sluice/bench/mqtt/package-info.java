/* SPDX-License-Identifier: Apache-2.0 */
/** The load of {@code mqtt.sh}. It speaks MQTT 3.1.1 on plain sockets, to leave the CPU to the server. */
package io.sluice.bench.mqtt;
