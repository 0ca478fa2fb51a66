/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.query;

/** Tells whether persistent queries exist. A request for their list would start the SQL process. */
public interface QueryCatalog {
    /** As far as this node knows. */
    boolean hasQueries();
}
