/* SPDX-License-Identifier: Apache-2.0 */
/** The HTTP routes with which administrators list MQTT clients and end their sessions. */
package io.sluice.mqtt.rest;
