/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

/** Whether a TLS listener asks clients for a certificate: {@code ssl.client.auth}. */
public enum ClientAuth {
    NONE,
    REQUESTED,
    REQUIRED
}
