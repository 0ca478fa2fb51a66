/* SPDX-License-Identifier: Apache-2.0 */
package fraud;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/** Creates the query, sends logins and patterns, and reads the alerts. The script {@code run} lists the options. */
public final class Fraud {
    private static final Map<String, String> DEFAULTS = Map.of(
            "--kafka", "127.0.0.1:9092",
            "--http", "127.0.0.1:8080",
            "--sql", "fraud.sql",
            "--rate", "100",
            "--patterns", "1",
            "--duration", "0",
            "--warm-up", "0",
            "--seed", "1");

    /** The time to send the input that lies before the start. */
    private static final int LEAD_MS = 1_000;

    /** Ids tell runs apart only up to this rate. */
    private static final int NUMBER_MAX = 1_000_000;

    private final Map<String, String> options = new HashMap<>(DEFAULTS);
    private final Input input;
    private final Query query;
    private final long warmUpMs;
    private final long endMs;
    private final boolean isEndless;

    private Fraud(String[] args) {
        for (int i = 0; i < args.length; i += 2) {
            if (i + 1 == args.length || options.replace(args[i], args[i + 1]) == null) {
                throw new IllegalArgumentException(args[i] + " is not an option, or has no value");
            }
        }
        input = new Input(
                number("--seed", 0), new Schedule(number("--rate", 1)), new Schedule(number("--patterns", 1)));
        query = new Query("http://" + options.get("--http"));
        isEndless = number("--duration", 0) == 0;
        warmUpMs = number("--warm-up", 0) * 1000L;
        endMs = isEndless ? Long.MAX_VALUE : warmUpMs + number("--duration", 0) * 1000L;
    }

    private int number(String option, int min) {
        String text = options.get(option);
        int number = text.matches("[0-9]{1,7}") ? Integer.parseInt(text) : -1;
        if (number < min || number > NUMBER_MAX) {
            throw new IllegalArgumentException(option + " takes a number from " + min + " to " + NUMBER_MAX);
        }
        return number;
    }

    public static void main(String[] args) throws Exception {
        Locale.setDefault(Locale.ROOT);
        Fraud fraud;
        try {
            fraud = new Fraud(args);
        } catch (IllegalArgumentException e) {
            System.err.println("fraud: " + e.getMessage());
            System.exit(2);
            return;
        }
        System.exit(fraud.run() ? 0 : 1);
    }

    private boolean run() throws Exception {
        query.create(Files.readString(Path.of(options.get("--sql"))));
        query.awaitCaughtUp();
        Check check = new Check(input, warmUpMs);
        try (Sender sender = new Sender(options.get("--kafka"));
                AlertReader reader = new AlertReader(options.get("--kafka"))) {
            Start start = Start.in(LEAD_MS);
            FutureTask<Void> sending = new FutureTask<>(() -> send(sender, start));
            Thread thread = new Thread(sending, "sender");
            thread.setDaemon(true);
            thread.start();
            Consumer<Alert> each = alert -> receive(alert, start, check);
            while (!sending.isDone()) {
                reader.poll(start, each);
            }
            sending.get();
            reader.readToEnd(start, each);
        }
        return check.report(endMs);
    }

    private Void send(Sender sender, Start start) throws Exception {
        sender.send(input, start, endMs);
        long logins = input.logins().first(endMs);
        double stored = start.nanosSince(0) / 1e9;
        System.out.printf("logins: %d acknowledged in %.2f s, %.0f/s%n", logins, stored, logins / stored);
        query.awaitCaughtUp();
        double done = start.nanosSince(0) / 1e9;
        System.out.printf("query: caught up %.1f s later, %.0f logins/s%n", done - stored, logins / done);
        return null;
    }

    private void receive(Alert alert, Start start, Check check) {
        // The records of an earlier run stay in the window for a while.
        if (alert.login() < input.logins().first(Input.BEGIN_MS)
                || alert.pattern() < input.patterns().first(Input.BEGIN_MS)) {
            return;
        }
        long latencyNanos = start.nanosSince(input.time(alert));
        if (!isEndless) {
            check.add(alert, latencyNanos);
        } else if (input.time(alert) >= warmUpMs) {
            System.out.printf(
                    "ALERT %-10s from %-14s %-17s after %d ms%n",
                    alert.account(), alert.address(), alert.reason(), latencyNanos / 1_000_000);
        }
    }
}
