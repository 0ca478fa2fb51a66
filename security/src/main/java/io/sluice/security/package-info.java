/* SPDX-License-Identifier: Apache-2.0 */
/** Authentication for all protocols: users, passwords, tokens, SASL mechanisms and the audit log. Start at {@link io.sluice.security.Security}. */
package io.sluice.security;
