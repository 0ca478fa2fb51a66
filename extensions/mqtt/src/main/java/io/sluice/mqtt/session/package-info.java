/* SPDX-License-Identifier: Apache-2.0 */
/** The coordinators of MQTT sessions: who owns a client id, what waits for it, and its will. */
package io.sluice.mqtt.session;
