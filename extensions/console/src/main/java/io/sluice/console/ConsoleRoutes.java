/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.console;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.HeaderLines;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The console: a page at {@code /} and what it is made of below {@code /console}. It has no build step: the browser gets the files as they are in the
 * sources. All that it shows it gets from REST and WebSocket, as any other client.
 */
public final class ConsoleRoutes implements HttpApi, Routes {
    /** The page. */
    static final String PAGE = "index.html";

    /** The files of the page; nothing else of the folder is served. */
    static final List<String> FILES = List.of(
            "access.js",
            "acls.js",
            "api.js",
            "axis.js",
            "bytes.js",
            "cluster.js",
            "configs.js",
            "connect-api.js",
            "connector-delete.js",
            "connector-fields.js",
            "connector-forms.js",
            "connector-list.js",
            "connector-presets.js",
            "connector-state.js",
            "connector.js",
            "connectors.css",
            "connectors.js",
            "console.css",
            "dead-letters.js",
            "decoded.js",
            "denials.js",
            "diff.js",
            "dom.js",
            "earliest.js",
            "filter-help.js",
            "findings.js",
            "flows.js",
            "format.js",
            "forms.js",
            "group-forms.js",
            "group-list.js",
            "groups.js",
            "icon.svg",
            "json-fields.js",
            "json-tree.js",
            "lag.js",
            "layout.js",
            "list.js",
            "main.js",
            "map-drawing.js",
            "map.css",
            "map.js",
            "backups.js",
            "dependents.js",
            "mqtt.js",
            "navigation.js",
            "newest.js",
            "node-details.js",
            "node.js",
            "pager.js",
            "partitions.js",
            "plot.js",
            "produce-schema.js",
            "produce.js",
            "queue-form.js",
            "queue.js",
            "quotas.js",
            "readable.js",
            "record-form.js",
            "record-list.js",
            "record-row.js",
            "record.js",
            "records.css",
            "retention.js",
            "rights.js",
            "samples.js",
            "save.js",
            "saved-views.js",
            "schema-api.js",
            "schema-editor.js",
            "schema-views.js",
            "schemas.css",
            "series.js",
            "session.js",
            "settings.js",
            "sql-editor.js",
            "sql-queries.js",
            "sql-result.js",
            "sql-run.js",
            "sql-stream.js",
            "sql-text.js",
            "sql.css",
            "sql.js",
            "streams-group.js",
            "subject-forms.js",
            "subject.js",
            "subjects.js",
            "tail.js",
            "tier.js",
            "topic-forms.js",
            "topic.js",
            "topics.js",
            "transactions.js",
            "unread.js",
            "users.js",
            "verdict.js");

    /**
     * Scripts, styles and connections from this very server and nowhere else, nothing inline, in nobody's frame. Records are other people's text: even if one
     * got into the page as markup, it could run nothing and send nothing. A browser counts the WebSocket of the same host and port as {@code 'self'}.
     */
    static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri"
                    + " 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

    private static final int OK = 200;
    private static final int NOT_MODIFIED = 304;
    private static final int TAG_BYTES = 12;
    private static final Map<String, ContentType> TYPES = Map.of(
            "html", ContentTypes.TEXT_HTML_UTF8,
            "css", ContentTypes.parse("text/css; charset=UTF-8"),
            "js", ContentTypes.parse("text/javascript; charset=UTF-8"),
            "svg", ContentTypes.parse("image/svg+xml"));

    /** A file is read when it is first asked for, as a class is, so a node whose console nobody opens does not pay for it. */
    private final Map<String, Asset> assets = new ConcurrentHashMap<>();

    @Override
    public Routes routes(HttpServices http) {
        return this;
    }

    @Override
    public boolean needsReadyNode() {
        return false;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(HttpMethods.GET, "/", Right.OPEN, exchange -> answer(exchange, PAGE)),
                Endpoint.of(HttpMethods.GET, "/console/{file}", Right.OPEN, this::file));
    }

    private CompletionStage<HttpResponse> file(Exchange exchange) {
        String name = exchange.path("file");
        if (!FILES.contains(name)) {
            throw Problem.of(ProblemKind.NOTHING_HERE, "The console has no file " + Problem.quoted(name) + ".")
                    .asException();
        }
        return answer(exchange, name);
    }

    private CompletionStage<HttpResponse> answer(Exchange exchange, String name) {
        Asset asset = assets.computeIfAbsent(name, Asset::read);
        boolean known = HeaderLines.joined(exchange.request(), "If-None-Match")
                .filter(asset::isNamedBy)
                .isPresent();
        return CompletableFuture.completedFuture(known ? asset.notModified() : asset.response());
    }

    /**
     * A file of the page. A browser keeps it and asks each time whether it is still the same, so that a page never mixes files of two versions.
     *
     * @param tag the entity tag, in its quotes; of the contents, so it is the same on all nodes of a version
     */
    private record Asset(ContentType type, byte[] bytes, String tag) {
        private static final Pattern LIST = Pattern.compile("\\s*,\\s*");

        static Asset read(String name) {
            try (InputStream in = ConsoleRoutes.class.getResourceAsStream("console/" + name)) {
                if (in == null) {
                    throw new IllegalStateException("console/" + name + " is missing from the class path");
                }
                byte[] bytes = in.readAllBytes();
                return new Asset(TYPES.get(name.substring(name.lastIndexOf('.') + 1)), bytes, tag(bytes));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static String tag(byte[] bytes) {
            try {
                byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
                return '"' + HexFormat.of().formatHex(digest, 0, TAG_BYTES) + '"';
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JDK has SHA-256", e);
            }
        }

        /** Whether {@code If-None-Match} names it; a proxy may have made the tag a weak one. */
        boolean isNamedBy(String header) {
            return header.equals("*") || LIST.splitAsStream(header).anyMatch(this::isTag);
        }

        private boolean isTag(String given) {
            return given.equals(tag) || given.equals("W/" + tag);
        }

        HttpResponse response() {
            return guarded(Answers.bytes(OK, type, bytes));
        }

        HttpResponse notModified() {
            return guarded(Answers.nothing(NOT_MODIFIED));
        }

        private HttpResponse guarded(HttpResponse response) {
            return response.addHeader(RawHeader.create("ETag", tag))
                    .addHeader(RawHeader.create("Cache-Control", "no-cache"))
                    .addHeader(RawHeader.create("Content-Security-Policy", POLICY))
                    .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))
                    .addHeader(RawHeader.create("Referrer-Policy", "no-referrer"));
        }
    }
}
