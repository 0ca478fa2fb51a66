/* SPDX-License-Identifier: Apache-2.0 */
/** How MQTT's topics and messages map to topics and records, and who may use them. */
package io.sluice.mqtt.route;
