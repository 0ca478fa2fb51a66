/* SPDX-License-Identifier: Apache-2.0 */
/** Keys and certificates of all ports: reading, checking and reloading them, and the user name of a client certificate. */
package io.sluice.security.tls;
