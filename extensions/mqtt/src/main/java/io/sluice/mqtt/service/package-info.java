/* SPDX-License-Identifier: Apache-2.0 */
/** MQTT as a service of a node. */
package io.sluice.mqtt.service;
