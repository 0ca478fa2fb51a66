/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

/**
 * What other nodes need to know about the security settings of a node.
 *
 * @param tlsListener the name of its inter-broker listener if that uses TLS, otherwise empty
 * @param https whether its HTTP server uses TLS
 * @param authorizer whether it enforces ACLs
 */
public record SecurityProfile(String tlsListener, boolean https, boolean authorizer) {
    /** The default settings. */
    public static final SecurityProfile NONE = new SecurityProfile("", false, false);
}
