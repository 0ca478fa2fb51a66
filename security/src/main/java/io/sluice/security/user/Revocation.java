/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.user;

import io.sluice.security.identity.SubjectId;

/** Ends the grants of a subject that were issued before it; see {@link Revocations}. */
public record Revocation(SubjectId subject, long sequence, long atMs) {}
