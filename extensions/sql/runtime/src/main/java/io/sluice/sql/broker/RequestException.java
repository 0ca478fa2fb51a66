/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import io.sluice.schemas.SchemaException;
import io.sluice.schemas.client.RegistryClientException;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.RowException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;

/** Why a request fails although its statement may be right. The message is one line. */
public final class RequestException extends RuntimeException {
    /** The node chooses the status of its answer by this. */
    public enum Reason {
        INVALID,
        FORBIDDEN,
        LIMIT,
        UNAVAILABLE,
        INTERNAL
    }

    private final Reason reason;

    public RequestException(Reason reason, String message) {
        this(reason, message, null);
    }

    private RequestException(Reason reason, String message, Throwable cause) {
        super(message.replaceAll("\\s*\\R\\s*", " "), cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** Finds the cause that tells a user the most. Kafka's clients wrap it several times. */
    public static RequestException of(Throwable failure) {
        Throwable root = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            root = cause;
            if (cause instanceof RequestException known) {
                return known;
            }
            Optional<Reason> reason = reasonOf(cause);
            if (reason.isPresent()) {
                return new RequestException(reason.get(), sentence(cause), failure);
            }
        }
        return failure instanceof KafkaException && root instanceof KafkaException
                ? new RequestException(Reason.UNAVAILABLE, sentence(root), failure)
                : new RequestException(Reason.INTERNAL, "An internal error: " + root + ". See logs/sql.log", failure);
    }

    private static Optional<Reason> reasonOf(Throwable cause) {
        if (cause instanceof AuthorizationException || cause instanceof AuthenticationException) {
            return Optional.of(Reason.FORBIDDEN);
        } else if (cause instanceof RegistryClientException registry) {
            boolean denied = Set.of(401, 403).contains(registry.code() > 999 ? registry.code() / 100 : registry.code());
            return Optional.of(
                    denied ? Reason.FORBIDDEN : registry.isRetriable() ? Reason.UNAVAILABLE : Reason.INVALID);
        } else if (cause instanceof RetriableException || cause instanceof InterruptException) {
            return Optional.of(Reason.UNAVAILABLE);
        }
        boolean isMistake = cause instanceof SqlException
                || cause instanceof RowException
                || cause instanceof SchemaException
                || cause instanceof RecordTooLargeException
                || cause instanceof InvalidConfigurationException
                || cause instanceof InvalidPartitionsException
                || cause instanceof InvalidTimestampException
                || cause instanceof PolicyViolationException;
        return isMistake ? Optional.of(Reason.INVALID) : Optional.empty();
    }

    private static String sentence(Throwable cause) {
        if (cause instanceof AuthenticationException) {
            return "The broker refuses the owner's login. The user may have been deleted";
        }
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }
}
