/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Reads and writes topics as Reactive Streams, over WebSockets: nothing but the JDK and the interfaces of reactivestreams.org.
 *
 * <pre>{@code
 * try (SluiceClient client = SluiceClient.connect("http://127.0.0.1:8080")) {
 *     client.subscribe(Subscribe.to("orders").from(StartFrom.earliest())).subscribe(subscriber);
 * }
 * }</pre>
 *
 * <p>Thread-safe. Connections are made by publishers and producers; a client without any has none. Its threads are daemons.
 */
public final class SluiceClient implements AutoCloseable {
    private final ClientSettings settings;
    private final ExecutorService executor;
    private final ScheduledThreadPoolExecutor timer;
    private final Set<LivePublication<?>> subscriptions = ConcurrentHashMap.newKeySet();
    private final Set<LiveProducer> producers = ConcurrentHashMap.newKeySet();
    private final Set<RestRequest> requests = ConcurrentHashMap.newKeySet();
    private final Set<AckChannel> lingering = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private SluiceClient(Builder builder) {
        executor = Executors.newCachedThreadPool(daemons("sluice-client"));
        timer = new ScheduledThreadPoolExecutor(1, daemons("sluice-client-timer"));
        timer.setRemoveOnCancelPolicy(true);

        settings = new ClientSettings(
                List.copyOf(builder.nodes),
                new Credentials(Map.copyOf(builder.headers), builder.authorization, builder.tickets, builder.grants),
                builder.http(),
                executor,
                timer,
                new ConnectionPlan.BackOff(builder.firstRetry.toMillis(), builder.maxRetry.toMillis(), builder.retries),
                new SubscriptionCore.Window(builder.windowRecords, builder.windowBytes),
                builder.connectTimeout,
                builder.silence,
                builder.maxFrameBytes,
                () -> ThreadLocalRandom.current().nextDouble());
        settings.plan("/");
    }

    private static ThreadFactory daemons(String name) {
        AtomicInteger threads = new AtomicInteger();
        return work -> {
            Thread thread = new Thread(work, name + "-" + threads.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }

    /** A client of these nodes, {@code http://HOST:PORT} each (behind a proxy, with its path prefix), with defaults for everything else. */
    public static SluiceClient connect(String... nodes) {
        return builder(nodes).build();
    }

    /** A client with settings of its own. */
    public static Builder builder(String... nodes) {
        return new Builder(nodes);
    }

    /** Records of topics. Nothing happens until somebody subscribes. */
    public RecordPublisher subscribe(Subscribe what) {
        Objects.requireNonNull(what, "what");
        return new RecordPublisher(what, (chosen, downstream) -> open(chosen, false, downstream));
    }

    /**
     * The latest record of each key, as maps. A table always starts from a snapshot, and {@link Subscribe#limit} counts
     * maps. Nothing happens until somebody subscribes.
     */
    public TablePublisher table(Subscribe what) {
        Objects.requireNonNull(what, "what");
        return new TablePublisher(
                downstream -> register(new LiveTable(settings, what, downstream, subscriptions::remove))
                        .start());
    }

    /** The records of topics as a work queue: each goes to one worker of the share group. Nothing happens until somebody subscribes. */
    public DeliveryPublisher queue(String group, String topic) {
        return queue(group, Subscribe.to(topic));
    }

    /**
     * Like {@link #queue(String, String)}, with several topics, fields, a limit or a listener. The settings of the group determine start and isolation. The node refuses filters and single partitions.
     */
    public DeliveryPublisher queue(String group, Subscribe what) {
        Subscribe inGroup = what.from(StartFrom.group(group));
        return new DeliveryPublisher(downstream -> open(inGroup, true, downstream), what.limit(), channel -> {
            lingering.add(channel);
            channel.closed().thenRun(() -> lingering.remove(channel));
        });
    }

    private LiveSubscription open(Subscribe what, boolean queue, Downstream<Record> downstream) {
        return register(new LiveSubscription(settings, what, queue, downstream, subscriptions::remove));
    }

    /** The rows of a live query or a lookup in SQL. Nothing happens until somebody subscribes. */
    public RowPublisher query(String sql) {
        return query(sql, Map.of());
    }

    /**
     * Like {@link #query(String)}, with the value of each {@code :name} in the text. A value never becomes SQL.
     *
     * @param parameters null, strings, booleans, numbers, byte arrays, times, and lists and maps of these
     * @throws IllegalArgumentException if a value has another type
     */
    public RowPublisher query(String sql, Map<String, ?> parameters) {
        return query(sql, parameters, Map.of());
    }

    /** Like {@link #query(String, Map)}, with settings as for {@code SET}, such as {@code auto.offset.reset}. */
    public RowPublisher query(String sql, Map<String, ?> parameters, Map<String, String> querySettings) {
        Map<String, Object> request = Map.of(
                "sql", Objects.requireNonNull(sql, "sql"),
                "parameters", CborJson.copy(Objects.requireNonNull(parameters, "parameters")),
                "settings", Map.copyOf(querySettings));
        return rows(request);
    }

    /** The rows of the query that the client's {@link Builder#grant grant} contains. */
    public RowPublisher grantedQuery() {
        if (!settings.credentials().usesGrants()) {
            throw new IllegalStateException("this client has no grant: set one with Builder.grant");
        }
        return rows(Map.of());
    }

    private RowPublisher rows(Map<String, Object> request) {
        return new RowPublisher(
                downstream -> register(new LiveQuery(settings, request, downstream, subscriptions::remove))
                        .start());
    }

    private <P extends LivePublication<?>> P register(P subscription) {
        subscriptions.add(subscription);
        if (closed) {
            subscription.close();
        }
        return subscription;
    }

    /** A subscriber that appends what it gets. It connects when it is subscribed. */
    public RecordSubscriber produce(Produce how) {
        // By this prefix, nodes know that a used number is a retry, and need not find the record in the log.
        String name = how.producer() == null ? "sluice-single-run-" + UUID.randomUUID() : how.producer();
        LiveProducer producer = new LiveProducer(settings, how, name, producers::remove);
        producers.add(producer);
        if (closed) {
            producer.fail(SluiceException.CLOSED, "the client was closed");
        }
        return new RecordSubscriber(producer);
    }

    /**
     * Asks where a named producer continues after a restart. Fails with a {@link SluiceException} if the nodes cannot tell.
     *
     * @param how has the topic, the name, and a number that the producer is known to have reached, such as its first. The answer is never lower
     */
    public CompletableFuture<ProducerPosition> position(Produce how) {
        if (how.topic() == null || how.producer() == null) {
            throw new IllegalArgumentException("name a topic and a producer: Produce.to(topic).producer(name, first)");
        }
        String path = "/v1/topics/" + encoded(how.topic()) + "/producer?name=" + encoded(how.producer()) + "&from="
                + how.firstSequence();
        return send(new RestRequest(settings, settings.plan("/"), path, Map.of()))
                .thenApply(ProducerPosition::of);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Opens a writer of transactions that commits no positions; see {@link #writer(String, String)}. */
    public CompletableFuture<TransactionalWriter> writer(String name) {
        return writer(name, null);
    }

    /**
     * Opens a writer of transactions. An earlier writer of this name is fenced: its open transaction is aborted, and it can commit no other.
     *
     * @param name a transactional id that stays the same when the program restarts
     * @param group the consumer group that stores the positions; null for none
     */
    public CompletableFuture<TransactionalWriter> writer(String name, String group) {
        Objects.requireNonNull(name, "name");
        ConnectionPlan plan = settings.plan("/");
        return TransactionalWriter.open((path, body) -> send(new RestRequest(settings, plan, path, body)), name, group);
    }

    private CompletableFuture<Map<String, Object>> send(RestRequest request) {
        requests.add(request);
        if (closed) {
            stop(request);
        }
        request.send();
        return request.result().whenComplete((answer, failure) -> requests.remove(request));
    }

    private static void stop(RestRequest request) {
        request.result().completeExceptionally(new SluiceException(SluiceException.CLOSED, "the client was closed"));
    }

    /** Ends every subscription, producer and writer with {@link SluiceException#CLOSED}. */
    @Override
    public void close() {
        closed = true;
        subscriptions.forEach(LivePublication::close);
        producers.forEach(producer -> producer.fail(SluiceException.CLOSED, "the client was closed"));
        requests.forEach(SluiceClient::stop);
        for (AckChannel channel : lingering) {
            channel.linger(Duration.ZERO);
            channel.close();
        }
        // its threads end when they were idle for a while: what was just told to end still needs them
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    /** Settings of a client. */
    public static final class Builder {
        private final List<URI> nodes = new ArrayList<>();
        private final Map<String, String> headers = new LinkedHashMap<>();
        private HttpClient http;
        private SSLContext tls;
        private Supplier<String> authorization;
        private Supplier<String> tickets;
        private Supplier<String> grants;
        private Duration firstRetry = Duration.ofMillis(100);
        private Duration maxRetry = Duration.ofSeconds(10);
        private int retries = Integer.MAX_VALUE;
        private Duration connectTimeout = Duration.ofSeconds(10);
        private Duration silence = Duration.ofSeconds(45);
        private long windowRecords = 20_000;
        private long windowBytes = 4 << 20;
        private int maxFrameBytes = 64 << 20;

        private Builder(String... addresses) {
            if (addresses.length == 0) {
                throw new IllegalArgumentException("name at least one node");
            }
            Arrays.stream(addresses).map(NodeAddress::parse).forEach(nodes::add);
        }

        /** Sent with each handshake and request: {@code Authorization}, {@code Cookie}. */
        public Builder header(String name, String value) {
            headers.put(name, value);
            return this;
        }

        /** Logs in with a user name and password. */
        public Builder password(String user, String password) {
            String header = "Basic "
                    + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
            authorization = () -> header;
            return this;
        }

        /** Logs in with an OAuth token. The function is called for each connection and request, and before a session expires. It may block. */
        public Builder token(Supplier<String> token) {
            Objects.requireNonNull(token, "token");
            authorization = () -> "Bearer " + token.get();
            return this;
        }

        /** Opens and extends WebSockets with tickets that another service requests for this client. The function must return a new one each time, and may block. Writers cannot use tickets. */
        public Builder ticket(Supplier<String> ticket) {
            tickets = Objects.requireNonNull(ticket, "ticket");
            return this;
        }

        /**
         * Uses grants in place of any other login. The function must return a new one for each connection and request,
         * and before a grant expires. It may block. If it throws, it is called again later. If it returns null, the
         * stream ends with {@link SluiceException#REFUSED}.
         */
        public Builder grant(Supplier<String> grant) {
            grants = Objects.requireNonNull(grant, "grant");
            return this;
        }

        /** Trusts the certificate authorities in a PEM file instead of those of the JVM. */
        public Builder trust(Path pem) {
            tls = TrustedAuthorities.read(pem);
            return this;
        }

        private HttpClient http() {
            if (http != null && tls != null) {
                throw new IllegalArgumentException(
                        "use either trust or httpClient: an HttpClient has its own TLS settings");
            }
            HttpClient.Builder own = HttpClient.newBuilder().connectTimeout(connectTimeout);
            return http != null ? http : (tls == null ? own : own.sslContext(tls)).build();
        }

        /** For client certificates, proxies, or an executor of your own. */
        public Builder httpClient(HttpClient client) {
            http = client;
            return this;
        }

        /** How long to wait before the first retry, and what that doubles up to. If not called: 100 ms, 10 s. */
        public Builder backOff(Duration first, Duration max) {
            firstRetry = first;
            maxRetry = max;
            return this;
        }

        /** How many tries in a row may fail before a subscription does. If not called: any number. */
        public Builder retries(int number) {
            retries = number;
            return this;
        }

        /** How long a handshake may take. If not called: 10 s. */
        public Builder connectTimeout(Duration timeout) {
            connectTimeout = timeout;
            return this;
        }

        /** A connection on which nothing was heard for so long, not even a ping, is lost. If not called: 45 s; nodes ping every 20 s. */
        public Builder silence(Duration limit) {
            if (limit.toMillis() < 1) {
                throw new IllegalArgumentException("silence must be at least 1 ms: " + limit);
            }
            silence = limit;
            return this;
        }

        /**
         * How much of one subscription may be on its way at a time, however much is requested; of a producer, how much may be unacknowledged. If not
         * called: 20,000 records, 4 MiB.
         */
        public Builder window(long records, long bytes) {
            windowRecords = records;
            windowBytes = bytes;
            return this;
        }

        /** The longest frame that is taken from a node: above the largest record. If not called: 64 MiB. */
        public Builder maxFrameBytes(int bytes) {
            maxFrameBytes = bytes;
            return this;
        }

        /** The client. */
        public SluiceClient build() {
            return new SluiceClient(this);
        }
    }
}
