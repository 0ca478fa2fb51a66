/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import io.sluice.log.batch.NativeLibraryException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Turns whatever a command throws into one line on stderr and an exit code. Stack traces are for {@code SLUICE_TRACE=1}. */
public final class Failures {
    private Failures() {}

    /** For {@link CommandLine#setExecutionExceptionHandler}. */
    public static int onFailure(Throwable thrown, CommandLine command) {
        Throwable cause = unwrap(thrown);
        command.getErr().println("sluice: " + line(cause));
        trace(cause, command.getErr());
        return cause instanceof CommandFailure failure ? failure.exitCode() : CommandFailure.FAILED;
    }

    /** For {@link CommandLine#setParameterExceptionHandler}. */
    public static int onWrongCall(ParameterException thrown, CommandLine unused) {
        CommandLine command = thrown.getCommandLine();
        if (isUnfinished(thrown)) {
            command.usage(command.getErr());
            return CommandFailure.USAGE;
        }
        String name = command.getCommandSpec().qualifiedName();
        command.getErr().println("sluice: " + line(thrown) + "; see " + name + " --help");
        trace(thrown.getCause(), command.getErr());
        return CommandFailure.USAGE;
    }

    /** {@code sluice} or {@code sluice topics}, and nothing else: whoever types that wants to know what there is. */
    private static boolean isUnfinished(ParameterException thrown) {
        return thrown.getClass() == ParameterException.class
                && thrown.getArgSpec() == null
                && !thrown.getCommandLine().getSubcommands().isEmpty();
    }

    private static String line(ParameterException thrown) {
        ArgSpec argument = thrown.getArgSpec();
        if (argument != null
                && argument.typeInfo().isMap()
                && !thrown.getValue().contains("=")) {
            String name = argument instanceof OptionSpec option ? option.longestName() + " " : "";
            return name + thrown.getValue() + ": must be KEY=VALUE";
        }
        String hint = thrown instanceof UnmatchedArgumentException unmatched
                ? Intention.of(unmatched.getUnmatched().get(0), thrown.getCommandLine())
                        .map(meant -> " (did you mean " + meant + "?)")
                        .orElse("")
                : "";
        return oneLine(thrown.getMessage()) + hint;
    }

    /** What happened, in one line that a person can act on. */
    public static String line(Throwable cause) {
        if (cause instanceof CommandFailure failure) {
            return oneLine(failure.getMessage());
        }
        if (cause instanceof NativeLibraryException) {
            return cause.getMessage();
        }
        if (isOfNativeCodec(root(cause))) {
            return new NativeLibraryException("a codec", root(cause)).getMessage();
        }
        String message = oneLine(cause.getMessage());
        if (cause instanceof org.apache.kafka.common.errors.TimeoutException) {
            return timeout(message);
        }
        if (cause instanceof SslAuthenticationException) {
            return "TLS handshake failed: " + oneLine(root(cause).getMessage())
                    + "; check --bootstrap and the ssl settings in --client-config";
        }
        if (cause instanceof ApiException && !message.isEmpty()) {
            return message;
        }
        if (cause instanceof KafkaException && cause.getCause() instanceof ApiException reason) {
            return line(reason); // what a client wraps says more than the wrapping
        }
        if (cause instanceof KafkaException && cause.getCause() != null) {
            return message + ": " + line(root(cause));
        }
        String kind = cause.getClass().getSimpleName();
        return message.isEmpty() ? kind : kind + ": " + message;
    }

    /** Kafka's client loads the codecs itself. That of zstd has its own error for a folder that it can't write to. */
    private static boolean isOfNativeCodec(Throwable root) {
        return root instanceof UnsatisfiedLinkError
                || (root instanceof LinkageError && oneLine(root.getMessage()).contains("libzstd"));
    }

    /** Keeps what a broker has said, and leaves out the admin client's account of its own calls. */
    private static String timeout(String message) {
        if (message.contains("node assignment")) {
            // A listener with TLS or SASL closes the connections of a client without them, which only sees that no node
            // is ready.
            return "no answer in time; if the broker requires TLS or a login, check --client-config";
        }
        return message.isEmpty() || message.contains("Call: ") || message.contains("Call(")
                ? "no answer in time; --timeout sets how long to wait"
                : "no answer in time: " + message;
    }

    private static Throwable root(Throwable thrown) {
        return thrown.getCause() == null ? thrown : root(thrown.getCause());
    }

    public static Throwable unwrap(Throwable thrown) {
        Throwable cause = thrown;
        while ((cause instanceof ExecutionException || cause instanceof CompletionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    private static String oneLine(String text) {
        return text == null ? "" : text.strip().replaceAll("\\s*\\R\\s*", " ");
    }

    private static void trace(Throwable cause, PrintWriter err) {
        String wanted = System.getenv("SLUICE_TRACE");
        if (cause != null && wanted != null && !wanted.toLowerCase(Locale.ROOT).matches("|0|false|no")) {
            cause.printStackTrace(err);
        }
    }
}
