/* SPDX-License-Identifier: Apache-2.0 */
/** MQTT 3.1.1 and 5 as a service of a node: its assembly, limits and metrics. */
package io.sluice.mqtt;
