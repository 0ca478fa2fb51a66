/* SPDX-License-Identifier: Apache-2.0 */
/** Which ports of a node use TLS, which are open without authentication, and the limits of the cluster port. */
package io.sluice.node.port;
