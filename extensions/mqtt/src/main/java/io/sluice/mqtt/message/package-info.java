/* SPDX-License-Identifier: Apache-2.0 */
/** MQTT's messages, topic filters and reason codes, without any I/O. */
package io.sluice.mqtt.message;
