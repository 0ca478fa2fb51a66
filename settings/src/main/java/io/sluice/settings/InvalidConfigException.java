/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

/** A configuration that can't be: the message has one line for each problem, for the person who wrote it, naming where, key, value and what is allowed. */
public final class InvalidConfigException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public InvalidConfigException(String message) {
        super(message);
    }
}
