/* SPDX-License-Identifier: Apache-2.0 */
/** Logins, rights and the audit log for all protocols. Start at {@link io.sluice.security.Security}. */
package io.sluice.security;
