/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.s3;

import static io.sluice.s3.S3Settings.CHAIN;
import static io.sluice.s3.S3Settings.ENDPOINT;
import static io.sluice.s3.S3Settings.KEYS;
import static io.sluice.s3.S3Settings.PATH_STYLE;
import static io.sluice.s3.S3Settings.REGION;
import static io.sluice.s3.S3Settings.STORE;
import static io.sluice.s3.S3Settings.TIMEOUT;

import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Objects;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Turns a failed request into one line: what went wrong, and which setting to check. */
final class Failures {
    private static final int QUOTED_CHARACTERS_MAX = 300;

    private Failures() {}

    static boolean hasCode(S3Exception refusal, String code) {
        return code.equals(code(refusal));
    }

    static String explain(Exception failure, S3Settings settings) {
        if (failure instanceof S3Exception refusal) {
            String text = refusal.awsErrorDetails() == null
                    ? null
                    : refusal.awsErrorDetails().errorMessage();
            String answer = refusal.statusCode() + " " + code(refusal) + (text == null ? "" : " (" + text + ")");
            return "the server answers " + quote(answer, settings) + advice(refusal, settings);
        }
        // The SDK wraps the cause several times.
        Throwable cause = failure;
        while (!(cause instanceof IOException) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        String text =
                quote(Objects.toString(cause.getMessage(), cause.getClass().getSimpleName()), settings);
        if (cause instanceof UnknownHostException) {
            return "unknown host " + text + ". Check " + ENDPOINT + ", " + REGION + " and " + PATH_STYLE;
        } else if (cause instanceof SocketTimeoutException) {
            return "no progress for " + settings.timeout().toMillis() + " ms (" + TIMEOUT + "). Check the server and "
                    + ENDPOINT;
        } else if (cause instanceof SSLException) {
            return text + ". Check " + ENDPOINT + ", and that Java trusts the server's certificate";
        } else if (cause instanceof SocketException) {
            return text + ". Check the server and " + ENDPOINT;
        } else if (text.startsWith("Unable to load credentials")) {
            return "found no credentials (" + CHAIN + "). Give the node a role, or set " + KEYS;
        }
        return text;
    }

    private static String advice(S3Exception refusal, S3Settings settings) {
        String credentials = settings.accessKey().isEmpty() ? "the credentials that " + CHAIN + " finds" : KEYS;
        return switch (code(refusal)) {
            case "NoSuchBucket", "InvalidBucketName" -> ". Create the bucket, or correct " + STORE;
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken" -> ". Check " + credentials;
            case "AuthorizationHeaderMalformed", "PermanentRedirect", "IllegalLocationConstraintException" ->
                ". Check " + REGION;
            case "RequestTimeTooSkewed" -> ". Check this machine's clock";
            default ->
                switch (refusal.statusCode()) {
                    case 401, 403 -> ". Check " + credentials + ", and their permissions for the bucket in " + STORE;
                    case 301, 307, 404, 405 -> ". Check " + STORE + ", " + ENDPOINT + " and " + REGION;
                    default -> "";
                };
        };
    }

    private static String code(S3Exception refusal) {
        return refusal.awsErrorDetails() == null
                ? ""
                : Objects.toString(refusal.awsErrorDetails().errorCode(), "");
    }

    /** Servers and the JDK may repeat the header that has the access key. */
    private static String quote(String text, S3Settings settings) {
        String hidden = settings.accessKey().isEmpty()
                ? text
                : text.replace(settings.secretKey(), "[hidden]").replace(settings.accessKey(), "[hidden]");
        String line = hidden.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
        return line.length() > QUOTED_CHARACTERS_MAX ? line.substring(0, QUOTED_CHARACTERS_MAX) + "..." : line;
    }
}
