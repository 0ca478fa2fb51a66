/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.headers.RawHeader;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.route.PathPrefix;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.PageOrigin;
import io.sluice.settings.value.AddressBlock;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The proxies of {@code sluice.http.proxies}. Only they can tell the node a client's address, that the client uses TLS, and the port and path that it uses. */
public final class Proxies {
    private static final String SETTING = "sluice.http.proxies";

    /** Some proxies add the client's port. */
    private static final Pattern WITH_PORT = Pattern.compile("^(?:\\[([^]]*)](?::\\d+)?|([\\d.]+):\\d+)$");

    private final List<AddressBlock> trusted;
    private final boolean https;

    public Proxies(BrokerSettings settings) {
        this.https = settings.security().https();
        this.trusted = ConfigKey.elements(settings.string(SETTING)).stream()
                .map(text -> AddressBlock.parse(text).orElseThrow())
                .toList();
    }

    public boolean contains(InetAddress address) {
        return !trusted.isEmpty() && trusted.stream().anyMatch(block -> block.contains(address));
    }

    /** The request as the routes see it: with the port that the client has used, and without a path prefix that nobody vouches for. */
    public HttpRequest resolve(HttpRequest request) {
        if (contains(peer(request))) {
            return withPublicPort(request);
        } else if (request.getHeader(PathPrefix.HEADER).isEmpty()) {
            return request;
        }
        // Other nodes pass on the prefix of their client. Authentication checks their proof.
        return request.getHeader(OtherNodes.HEADER).isPresent()
                ? PathPrefix.unproven(request)
                : request.removeHeader(PathPrefix.HEADER);
    }

    /**
     * Some proxies remove the port from {@code Host} and send it separately. The name never changes, because it guards against DNS rebinding. The port only counts if the page
     * has it too: behind a load balancer, a proxy sends a port that no client uses.
     */
    private HttpRequest withPublicPort(HttpRequest request) {
        Optional<PageOrigin> page = request.getHeader("Origin").flatMap(origin -> PageOrigin.parse(origin.value()));
        Optional<HttpHeader> host = request.getHeader("Host");
        if (page.isEmpty() || host.isEmpty()) {
            return request;
        }
        String port = Integer.toString(page.get().port());
        String withPort = host.get().value() + ":" + port;
        return values(request, "x-forwarded-port").contains(port) && page.get().isAt(withPort)
                ? request.removeHeader("Host").addHeader(RawHeader.create("Host", withPort))
                : request;
    }

    /** Other programs may share the address of a proxy. */
    boolean isProxied(HttpRequest request) {
        return !values(request, "x-forwarded-for").isEmpty()
                || !values(request, "x-forwarded-prefix").isEmpty();
    }

    /** The last address in {@code X-Forwarded-For} that is not a trusted proxy. The client could have written everything before it. */
    InetAddress client(HttpRequest request) {
        InetAddress client = peer(request);
        List<String> hops = values(request, "x-forwarded-for");
        for (int hop = hops.size() - 1; hop >= 0 && contains(client); hop--) {
            String text = hops.get(hop);
            client = address(WITH_PORT.matcher(text).replaceFirst("$1$2"))
                    .orElseThrow(() -> Problem.of(
                                    ProblemKind.BAD_REQUEST,
                                    "X-Forwarded-For must list IP addresses, not " + Problem.quoted(text) + ".")
                            .asException());
        }
        return client;
    }

    /** Whether the client uses HTTPS, to this node or to a proxy. */
    boolean isEncrypted(HttpRequest request) {
        List<String> schemes = values(request, "x-forwarded-proto");
        return schemes.isEmpty()
                ? https
                : schemes.stream()
                        .allMatch(scheme -> scheme.equalsIgnoreCase("https") || scheme.equalsIgnoreCase("wss"));
    }

    /** Whether a password in this request was hidden from the network. */
    boolean isConfidential(HttpRequest request) {
        return isEncrypted(request)
                || (peer(request).isLoopbackAddress() && client(request).isLoopbackAddress());
    }

    /** Never resolves a name: only literal addresses reach the JDK. */
    private static Optional<InetAddress> address(String text) {
        try {
            return text.contains("/") || AddressBlock.parse(text).isEmpty()
                    ? Optional.empty()
                    : Optional.of(InetAddress.getAllByName(text)[0]);
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    private static InetAddress peer(HttpRequest request) {
        return request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(RemoteAddress::getAddress)
                .orElseThrow();
    }

    /** The elements of all headers of this name; none unless a trusted proxy sent them. */
    private List<String> values(HttpRequest request, String name) {
        if (!contains(peer(request))) {
            return List.of();
        }
        List<String> values = new ArrayList<>();
        for (HttpHeader header : request.getHeaders()) {
            if (header.is(name)) {
                values.addAll(ConfigKey.elements(header.value()));
            }
        }
        return values;
    }
}
