/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.security.identity.Session;

/**
 * Who has connected. The coordinator needs it to check the rights of a will when the connection is long gone.
 *
 * @param version of the protocol: 4 for 3.1.1, or 5
 */
public record Client(Session login, int version) {}
