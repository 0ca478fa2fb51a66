/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import io.sluice.security.identity.Identity;

/** The result of checking a password or a token. Its messages may be shown to the client. */
public sealed interface Login {
    record Accepted(Identity identity) implements Login {}

    /** The credentials are wrong. The exact reason is only in the audit log. */
    record Refused(String message) implements Login {}

    /** The credentials could not be checked. The client should retry. */
    record Unavailable(String message) implements Login {}
}
