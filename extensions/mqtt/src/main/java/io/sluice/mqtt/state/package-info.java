/* SPDX-License-Identifier: Apache-2.0 */
/** What a connection and the coordinator of its session tell each other about deliveries, and its binary form. */
package io.sluice.mqtt.state;
