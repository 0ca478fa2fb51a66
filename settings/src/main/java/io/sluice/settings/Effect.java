/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

/** What setting a key does. */
public enum Effect {
    /** The broker acts on it. */
    ACTS,
    /** Accepted, so that an existing configuration starts unchanged, and without effect: there is nothing here that it could change. */
    NONE,
    /** Refused unless it asks for what Sluice does anyway: to ignore it would open access or lose data (plug-ins). */
    UNSUPPORTED
}
