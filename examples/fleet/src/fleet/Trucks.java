/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;

/** Drives all trucks on one thread, and tells at its end what was acknowledged. */
public final class Trucks {
    private static final String USAGE = """
            Usage: launch Trucks [OPTION...]
              --mqtt HOST:PORT,...  the servers (127.0.0.1:1883)
              --user NAME           log in, with the password in FLEET_TRUCKS_PASSWORD
              --trucks N            how many trucks (500)
              --per-connection N    trucks that share a connection (1, or as many as keep it to 1,000 connections)
              --seed N              chooses the trips and the speeds (1)
              --start MILLIS        the time of the first positions (when all are connected); past ones are sent at once
              --duration SECONDS    from the start to the last positions (until SIGTERM or Ctrl-C)
              --drain SECONDS       how long to wait at the end for the next acknowledgement (10)
              --report FILE         gets a line for each truck: TRUCK FIRST-SEQ ACKNOWLEDGED-COUNT
            The last line of output is JSON. The exit code is 1 if a position that was due is not acknowledged.""";

    private static final int DEFAULT_CONNECTIONS_MAX = 1000;
    /** More would overflow the server's queue of new sockets, or that of its password checks. */
    private static final int CONNECTING_MAX = 64;

    private static final long CONNECT_WAIT_MS = 120_000;
    private static final long PAUSE_NANOS = 1_000_000;
    private static final long CHECK_MS = 50;
    private static final long LOG_MS = 5000;

    private final int trucks;
    private final int perConnection;
    private final long seed;
    private final long durationMs;
    private final long drainMs;
    private final String report;

    private final Selector selector = Selector.open();
    private final List<Connection> connections = new ArrayList<>();
    private final List<Outbox> outboxes = new ArrayList<>();
    private final Map<String, Integer> unloggedFailures = new TreeMap<>();

    private volatile boolean stopping;
    private long start;
    private long end = Long.MAX_VALUE;
    private long nextCheck;
    private long nextLog;
    private long failures;
    private long maxLagMs;

    private Trucks(Options options) throws IOException {
        trucks = (int) options.number("--trucks", 500, 1, 10_000_000);
        perConnection =
                (int) options.number("--per-connection", (trucks - 1) / DEFAULT_CONNECTIONS_MAX + 1, 1, 10_000_000);
        seed = options.number("--seed", 1, 0, Integer.MAX_VALUE);
        start = options.number("--start", 0, Position.PERIOD_MS, Long.MAX_VALUE / 2);
        durationMs = options.number("--duration", Integer.MAX_VALUE, 1, Integer.MAX_VALUE) * 1000;
        drainMs = options.number("--drain", 10, 1, Integer.MAX_VALUE) * 1000;
        report = options.text("--report", null);
        String user = options.text("--user", null);
        String password = System.getenv("FLEET_TRUCKS_PASSWORD");
        if (user != null && password == null) {
            throw options.refuse("--user needs FLEET_TRUCKS_PASSWORD");
        }
        Connection.Shared shared = new Connection.Shared(
                selector, ByteBuffer.allocateDirect(64 * 1024), addresses(options), user, password, this::onFailure);
        for (int first = 0; first < trucks; first += perConnection) {
            connections.add(new Connection(shared, connections.size()));
        }
    }

    public static void main(String[] args) throws IOException {
        Trucks trucks = new Trucks(new Options(args, USAGE));
        CompletableFuture<Integer> exitCode = new CompletableFuture<>();
        // A signal ends the drive like its duration does, with the same report and exit code.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            trucks.stopping = true;
            Runtime.getRuntime().halt(exitCode.join());
        }));
        try {
            trucks.connect();
            trucks.drive();
            exitCode.complete(trucks.report() ? 0 : 1);
        } catch (IOException | RuntimeException e) {
            System.err.println("trucks: " + e);
        } finally {
            exitCode.complete(1);
        }
    }

    private static List<InetSocketAddress> addresses(Options options) {
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (String text : options.text("--mqtt", "127.0.0.1:1883").split(",", -1)) {
            int colon = text.lastIndexOf(':');
            int port = text.matches(".+:\\d{1,5}") ? Integer.parseInt(text.substring(colon + 1)) : 0;
            if (port < 1 || port > 0xffff) {
                throw options.refuse("--mqtt needs HOST:PORT, not " + text);
            }
            try {
                for (InetAddress host : InetAddress.getAllByName(text.substring(0, colon))) {
                    addresses.add(new InetSocketAddress(host, port));
                }
            } catch (UnknownHostException e) {
                throw options.refuse("--mqtt has an unknown host: " + e.getMessage());
            }
        }
        return addresses;
    }

    /** The drive begins after the logins, so that they do not count as lag. */
    private void connect() throws IOException {
        long limit = System.currentTimeMillis() + CONNECT_WAIT_MS;
        while (!stopping && accepted() < connections.size() && System.currentTimeMillis() < limit) {
            nextCheck = 0;
            poll();
        }
        start = start == 0 ? System.currentTimeMillis() : start;
        end = start + durationMs;
        Traffic traffic = new Traffic(seed);
        for (Connection connection : connections) {
            int first = outboxes.size() * perConnection;
            Outbox outbox = new Outbox(traffic, first, Math.min(perConnection, trucks - first), start);
            outboxes.add(outbox);
            connection.start(outbox);
        }
        System.out.println(trucks + " trucks drive on " + accepted() + " connections from " + start);
    }

    private void drive() throws IOException {
        List<List<Connection>> byMillisecond = new ArrayList<>();
        for (int i = 0; i < Position.PERIOD_MS; i++) {
            byMillisecond.add(new ArrayList<>());
        }
        for (int truck = 0; truck < trucks; truck++) {
            byMillisecond.get((int) Position.time(truck, 0)).add(connections.get(truck / perConnection));
        }
        long served = 0;
        long now = System.currentTimeMillis();
        while (now < end && !stopping) {
            now = poll();
            for (long time = Math.max(served, now - Position.PERIOD_MS) + 1; time <= now; time++) {
                for (Connection connection : byMillisecond.get((int) (time % Position.PERIOD_MS))) {
                    connection.publish(now, end);
                }
            }
            served = now;
        }
        end = Math.min(end, now + 1);
        drain(now);
    }

    private void drain(long from) throws IOException {
        long now = from;
        long limit = now + drainMs;
        connections.forEach(connection -> connection.publish(from, end));
        while (!isComplete() && now < limit) {
            long before = sum(Outbox::acknowledged);
            now = poll();
            limit = sum(Outbox::acknowledged) > before ? now + drainMs : limit;
        }
    }

    /** Handles what the sockets have, and returns the time. It pauses, so that no single answer wakes it up. */
    private long poll() throws IOException {
        LockSupport.parkNanos(PAUSE_NANOS);
        selector.selectNow(key -> ((Connection) key.attachment()).onReady(System.currentTimeMillis(), end));
        long now = System.currentTimeMillis();
        if (now >= nextCheck) {
            nextCheck = now + CHECK_MS;
            check(now);
        }
        return now;
    }

    private void check(long now) {
        long connecting = connections.stream().filter(Connection::isConnecting).count();
        for (Connection connection : connections) {
            connection.checkTimeout(now);
            if (connecting < CONNECTING_MAX && connection.wantsToConnect(now)) {
                connection.connect(now);
                connecting++;
            }
        }
        for (Outbox outbox : outboxes) {
            maxLagMs = outbox.oldest() < end ? Math.max(maxLagMs, now - outbox.oldest()) : maxLagMs;
        }
        if (now >= nextLog && !unloggedFailures.isEmpty()) {
            nextLog = now + LOG_MS;
            logFailures();
        }
    }

    private void onFailure(String reason) {
        failures++;
        unloggedFailures.merge(reason, 1, Integer::sum);
    }

    private void logFailures() {
        unloggedFailures.forEach((reason, count) -> System.err.println("trucks: " + reason + " (" + count + " times)"));
        unloggedFailures.clear();
    }

    private boolean report() throws IOException {
        logFailures();
        if (report != null) {
            StringBuilder lines = new StringBuilder();
            outboxes.forEach(outbox -> outbox.report(lines));
            Files.writeString(Path.of(report), lines);
        }
        System.out.println("{\"trucks\":" + trucks + ",\"connections\":" + connections.size() + ",\"seed\":" + seed
                + ",\"start\":" + start + ",\"end\":" + end + ",\"acknowledged\":" + sum(Outbox::acknowledged)
                + ",\"unacknowledged\":" + sum(Outbox::unacknowledged) + ",\"resent\":" + sum(Outbox::resent)
                + ",\"failures\":" + failures + ",\"maxLagMs\":" + maxLagMs + ",\"complete\":" + isComplete() + "}");
        return isComplete();
    }

    private boolean isComplete() {
        return outboxes.stream().allMatch(outbox -> outbox.oldest() >= end);
    }

    private long accepted() {
        return connections.stream().filter(Connection::isAccepted).count();
    }

    private long sum(ToLongFunction<Outbox> figure) {
        return outboxes.stream().mapToLong(figure).sum();
    }
}
