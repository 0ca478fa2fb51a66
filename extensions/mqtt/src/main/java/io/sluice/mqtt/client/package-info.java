/* SPDX-License-Identifier: Apache-2.0 */
/** One connection's side of a session, without thread or socket: what each packet of the client does. */
package io.sluice.mqtt.client;
