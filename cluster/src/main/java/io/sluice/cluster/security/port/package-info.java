/* SPDX-License-Identifier: Apache-2.0 */
/** Which ports of a node use TLS, and which are open without authentication. */
package io.sluice.cluster.security.port;
