/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

/** Reports the failure of one login to the audit log. */
@FunctionalInterface
public interface LoginAudit {
    /**
     * @param user the name that the client claimed; null if it is not known
     * @param reason must not quote the client's message, which may contain a password
     */
    void failed(String user, String reason);
}
