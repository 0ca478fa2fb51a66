/* SPDX-License-Identifier: Apache-2.0 */
/** Sends a session's messages to its client: what waits, what is in flight, retained messages and shared subscriptions. */
package io.sluice.mqtt.deliver;
