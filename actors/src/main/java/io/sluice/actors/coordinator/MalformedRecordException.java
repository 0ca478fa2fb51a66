/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.coordinator;

/** A record in a coordinator's log cannot be decoded. */
public final class MalformedRecordException extends RuntimeException {
    public MalformedRecordException(String message) {
        super(message);
    }
}
