/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Addresses of nodes, as people write them and as nodes send them. Behind a proxy, an address may have a path prefix. */
final class NodeAddress {
    private static final Pattern AFTER_PREFIX = Pattern.compile("(/v1/(subscribe|produce))?/*$");

    private NodeAddress() {}

    /** What somebody has written. */
    static URI parse(String address) {
        try {
            return new URI(address);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(
                    "'" + address + "' is not the address of a node: expected http://HOST:PORT (or https, ws, wss)", e);
        }
    }

    /**
     * The WebSocket of a node.
     *
     * @param node {@code http://HOST:PORT} or {@code http://HOST:PORT/PREFIX}, or the same with https, ws, wss
     * @param path of the WebSocket
     */
    static URI socket(URI node, String path) {
        String scheme = node.getScheme() == null ? "" : node.getScheme().toLowerCase(Locale.ROOT);
        String socketScheme = switch (scheme) {
            case "http", "ws" -> "ws";
            case "https", "wss" -> "wss";
            default ->
                throw new IllegalArgumentException(
                        "'" + node + "' is not the address of a node: expected http://HOST:PORT (or https, ws, wss)");
        };
        if (node.getHost() == null || node.getRawQuery() != null) {
            throw new IllegalArgumentException("'" + node
                    + "' is not the address of a node: expected http://HOST:PORT or http://HOST:PORT/PREFIX");
        }
        return route(socketScheme, node, path);
    }

    /** A route of the node that has this WebSocket. */
    static URI http(URI socket, String path) {
        return route(socket.getScheme().equals("wss") ? "https" : "http", socket, path);
    }

    private static URI route(String scheme, URI node, String path) {
        return URI.create(scheme + "://" + node.getRawAuthority() + prefix(node) + path);
    }

    /** The path under which a proxy serves a node or its WebSocket, without a last slash; empty if there is none. */
    static String prefix(URI address) {
        return AFTER_PREFIX.matcher(address.getRawPath()).replaceFirst("");
    }

    /** A node that names others may name where to subscribe: the same nodes, to produce. */
    static List<URI> producing(List<URI> sockets) {
        return sockets.stream()
                .map(socket -> route(socket.getScheme(), socket, "/v1/produce"))
                .toList();
    }

    /** Those of a bye that are addresses of WebSockets. */
    static List<URI> valid(List<String> sent) {
        List<URI> valid = new ArrayList<>();
        for (String address : sent) {
            try {
                URI uri = new URI(address);
                if (!uri.isOpaque() && ("ws".equals(uri.getScheme()) || "wss".equals(uri.getScheme()))) {
                    valid.add(uri);
                }
            } catch (URISyntaxException e) {
                // one that can't be read is as good as none
            }
        }
        return valid;
    }
}
