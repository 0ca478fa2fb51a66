/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.user;

import io.sluice.security.identity.Identity;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a SCRAM exchange needs to know about a name.
 *
 * @param exists false if the credential is a mock
 * @param identity may be asked only after a valid proof; empty if the user has been deleted
 */
public record ScramAccount(ScramCredential credential, boolean exists, Supplier<Optional<Identity>> identity) {}
