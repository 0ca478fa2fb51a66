/* SPDX-License-Identifier: Apache-2.0 */
/** Writes the messages of MQTT clients to the log, and turns the results into reason codes. */
package io.sluice.mqtt.publish;
