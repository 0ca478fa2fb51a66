/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import io.sluice.http.route.Problem;
import io.sluice.settings.PageOrigin;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Which pages may use the node, over WebSocket and HTTP alike. A browser sends cookies and the like with a WebSocket to any host, and the handshake is not held
 * back by CORS, so that the server has to look at {@code Origin} itself. Who sends none is no browser, or a page that asks where it came from.
 *
 * <p>Allowed are pages of this very host, of the other nodes of the cluster (a page goes on at another node when its own stops), and those that
 * {@code sluice.websocket.origins} names. A node that only its own machine can reach also allows what that machine serves itself, see {@link #at}.
 */
public final class OriginRule {
    private static final String ALL = "*";

    /** What browsers send for pages that have no origin, such as files. */
    private static final String NONE = "null";

    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "[::1]");

    private final boolean machine;
    private final boolean all;
    private final boolean nameless;
    private final Set<PageOrigin> named;
    private final Supplier<? extends Collection<InetSocketAddress>> nodes;

    /**
     * @param allowed as {@code https://example.org}; {@code null} for pages without an origin, {@code *} for all
     * @param nodes where the other nodes serve HTTP, or did last
     */
    public OriginRule(Collection<String> allowed, Supplier<? extends Collection<InetSocketAddress>> nodes) {
        this(false, allowed, nodes);
    }

    private OriginRule(
            boolean machine, Collection<String> allowed, Supplier<? extends Collection<InetSocketAddress>> nodes) {
        this.machine = machine;
        this.all = allowed.contains(ALL);
        this.nameless = allowed.contains(NONE);
        this.named = allowed.stream()
                .map(PageOrigin::parse)
                .flatMap(Optional::stream)
                .collect(Collectors.toUnmodifiableSet());
        this.nodes = nodes;
    }

    /**
     * The rule of a node that listens at an address. If that is a loopback address and {@code allowed} is empty, pages that this machine serves at any port may
     * use the node: whoever runs a server here can reach the node without a browser, too. No other site can have such an origin, unlike {@code null}.
     *
     * <p>The request must call the node by a loopback name as well. Behind a proxy that passes on the public name, the browser is on another machine, and what that
     * one serves is not known here.
     */
    public static OriginRule at(
            InetAddress listener, Collection<String> allowed, Supplier<? extends Collection<InetSocketAddress>> nodes) {
        return new OriginRule(allowed.isEmpty() && listener.isLoopbackAddress(), allowed, nodes);
    }

    /**
     * @param origin the header; null if there is none
     * @param host the header {@code Host}; null if there is none
     */
    public boolean allows(String origin, String host) {
        return origin == null
                || all
                || (nameless && origin.equals(NONE))
                || (machine && host != null && isLoopback(origin) && isLoopback("http://" + host))
                || knows(origin, host);
    }

    /** Whether it is a page of a place that is known, and not one of just anywhere that is allowed as all are, or all of this machine. */
    public boolean knows(String origin, String host) {
        return PageOrigin.parse(origin)
                .filter(page -> named.contains(page)
                        || (host != null && page.isAt(host))
                        || nodes.get().stream().anyMatch(node -> isOf(page, node)))
                .isPresent();
    }

    /**
     * The refusal for a page at the right host but at a port that {@code Host} lacks; empty for any other. Without the port, it could be the page of another server on that host.
     *
     * @param origin the header; null if there is none
     * @param host the header {@code Host}; null if there is none
     */
    public static Optional<String> missingPort(String origin, String host) {
        return Optional.ofNullable(origin)
                .flatMap(PageOrigin::parse)
                .filter(page -> host != null && !page.isAt(host) && page.isAt(host + ":" + page.port()))
                .map(page -> "The page is at " + Problem.quoted(origin) + ", but the header Host has no port: let the"
                        + " proxy pass on the port (X-Forwarded-Port), or add the origin to sluice.websocket.origins.");
    }

    /** Nodes on one machine are called by any of its own names. */
    private static boolean isOf(PageOrigin page, InetSocketAddress node) {
        String host = node.getHostString().contains(":") ? "[" + node.getHostString() + "]" : node.getHostString();
        return page.isAt(host + ":" + node.getPort())
                || (LOOPBACK.contains(host) && page.port() == node.getPort() && isLoopback(page));
    }

    private static boolean isLoopback(String origin) {
        return PageOrigin.parse(origin).filter(OriginRule::isLoopback).isPresent();
    }

    private static boolean isLoopback(PageOrigin page) {
        return LOOPBACK.stream().anyMatch(name -> page.isAt(name + ":" + page.port()));
    }
}
