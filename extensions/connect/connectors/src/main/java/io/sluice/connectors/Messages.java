/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;

/** Makes the messages of servers and drivers fit into one line. They may quote a record, and so contain anything. */
public final class Messages {
    private static final int MAX_CHARACTERS = 500;

    private Messages() {}

    public static String oneLine(String text) {
        String start = text.length() > MAX_CHARACTERS ? text.substring(0, MAX_CHARACTERS) + "..." : text;
        return start.replaceAll("[\\s\\p{Cc}\\p{Zl}\\p{Zp}]+", " ").strip();
    }

    /** What the innermost cause says. The outer ones only say that something has failed. */
    public static String rootCause(Throwable failure) {
        String message = null;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException) {
                return "unknown host";
            } else if (cause.getMessage() != null) {
                message = cause.getMessage();
            }
        }
        if (message == null) {
            // The JDK's HTTP client gives no message for a refused connection.
            return failure instanceof ConnectException ? "Connection refused" : failure.toString();
        }
        return oneLine(message);
    }
}
