/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster;

import io.sluice.log.ErrorCode;

/**
 * The node can't start. The message is one line for people: what is wrong and what to do. The program prints it and exits with 2,
 * or tries again where nothing needs to be changed before.
 */
public final class StartupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean passing;

    public StartupException(String message) {
        this(message, false, null);
    }

    public StartupException(String message, Throwable cause) {
        this(message, false, cause);
    }

    private StartupException(String message, boolean passing, Throwable cause) {
        super(message, cause);
        this.passing = passing;
    }

    /** It may start when it is tried again as it is. */
    public static StartupException passing(String message) {
        return new StartupException(message, true, null);
    }

    /** The controller did not do what the start needs. Without an answer in time it may do so later: on a very busy machine a cluster takes minutes to start. */
    public static StartupException refused(String what, ErrorCode error) {
        return new StartupException(what + ": " + error, isRetriable(error), null);
    }

    /** Whether the controller may yet do what it has answered with this error. */
    public static boolean isRetriable(ErrorCode error) {
        return error == ErrorCode.REQUEST_TIMED_OUT
                || error == ErrorCode.NOT_CONTROLLER
                || error == ErrorCode.NOT_ENOUGH_REPLICAS;
    }

    /** Whether it may start when it is tried again as it is. */
    public boolean isPassing() {
        return passing;
    }
}
