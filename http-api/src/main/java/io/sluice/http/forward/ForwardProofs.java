/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.forward;

import akka.http.javadsl.model.HttpRequest;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.SignedText;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Proves that a request comes from another node, and for which client. The signature uses the link key that the receiver gave the sender, and also covers the method, path and
 * query. Thread-safe.
 *
 * <pre>
 *   sender "." {@link SignedText} of:  uuid series | i64 sequence | i8 has client [ | {@link Identity} | bytes address | i64 session id ]
 * </pre>
 *
 * Sequence numbers prevent replays. An expiry time would make forwarding depend on synchronized clocks, and random numbers would need memory for each request.
 */
public final class ForwardProofs {
    private static final String PURPOSE = "http forward";
    private static final String GRANT_PURPOSE = "http forward with grant";
    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,10})\\.(.+)");

    /** The numbers for one receiver. A restarted sender begins a new series. */
    private record Series(UUID id, AtomicLong last) {}

    private final String purpose;
    private final int self;
    private final Supplier<LinkKeys> keys;
    private final Map<Integer, Series> sent = new ConcurrentHashMap<>();
    private final Map<UUID, ReplayWindow> received = new ConcurrentHashMap<>();

    public ForwardProofs(int self, Supplier<LinkKeys> keys) {
        this(PURPOSE, self, keys);
    }

    private ForwardProofs(String purpose, int self, Supplier<LinkKeys> keys) {
        this.purpose = purpose;
        this.self = self;
        this.keys = keys;
    }

    /**
     * For requests that carry a grant. A receiver that does not find the grant cannot verify
     * such a proof. So it never answers with all rights of the issuer.
     */
    public static ForwardProofs ofGrants(int self, Supplier<LinkKeys> keys) {
        return new ForwardProofs(GRANT_PURPOSE, self, keys);
    }

    /**
     * The value of the header; empty if the receiver's key has not arrived.
     *
     * @param client null if this node asks for itself
     */
    Optional<String> sign(int broker, HttpRequest request, Session client) {
        return keys.get()
                .toward(broker)
                .map(key -> self + "."
                        + SignedText.write(claims(broker, client), data -> key.sign(purpose, message(data, request))));
    }

    private byte[] claims(int broker, Session client) {
        Series series = sent.computeIfAbsent(broker, first -> new Series(UUID.randomUUID(), new AtomicLong()));
        ByteWriter out = new ByteWriter()
                .uuid(series.id())
                .i64(series.last().incrementAndGet())
                .i8(client == null ? 0 : 1);
        if (client != null) {
            client.identity().write(out);
            out.bytes(client.address().getAddress()).i64(client.identity().sessionId());
        }
        return out.toBytes();
    }

    /**
     * The session that a forwarded request runs in.
     *
     * @throws ProblemException if the proof is missing, wrong or used
     */
    public Session verify(String header, HttpRequest request, Session peer) {
        Matcher parts = SYNTAX.matcher(header);
        if (!parts.matches()) {
            throw invalid();
        }
        int sender = (int) Long.parseLong(parts.group(1));
        String proof = parts.group(2);

        ByteReader in = keys.get()
                .from(sender)
                .flatMap(key -> SignedText.read(
                        proof, (data, signature) -> key.verifies(purpose, message(data, request), signature)))
                .map(ByteReader::new)
                .orElseThrow(ForwardProofs::invalid);
        if (!received.computeIfAbsent(in.uuid(), series -> new ReplayWindow()).accept(in.i64())) {
            throw invalid();
        }
        if (in.i8() == 0) {
            return new Session(Principal.node(sender), peer.address(), peer.listener());
        }
        Identity client = Identity.read(in);
        InetAddress address = address(in.bytes());
        return new Session(client.withSession(in.i64()), address, peer.listener());
    }

    /** Path and query are signed in decoded form, because their escaping may change on the way. */
    private static byte[] message(byte[] claims, HttpRequest request) {
        List<String> path = new ArrayList<>();
        request.getUri().pathSegments().forEach(path::add);
        return new ByteWriter()
                .bytes(claims)
                .string(request.method().value())
                .list(path, ByteWriter::string)
                .list(
                        request.getUri().query().toList(),
                        (out, parameter) -> out.string(parameter.first()).string(parameter.second()))
                .toBytes();
    }

    private static InetAddress address(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException wrongLength) {
            throw invalid();
        }
    }

    private static ProblemException invalid() {
        return Problem.of(
                        ProblemKind.NOT_A_NODE,
                        "The header " + OtherNodes.HEADER
                                + " is reserved for the nodes of this cluster, and its proof is invalid.")
                .asException();
    }
}
