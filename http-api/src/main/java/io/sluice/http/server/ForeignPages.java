/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import io.sluice.http.auth.OriginRule;
import io.sluice.http.route.Answers;
import io.sluice.http.route.HeaderLines;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Pages of other origins, which a browser lets use a server only as far as that says so (CORS, in the Fetch standard). Those that the {@link OriginRule} allows may
 * do and read everything; the others nothing: a browser hides the answers from them, asks before it sends most of their requests, and what it sends
 * without asking is refused here if it could change anything.
 *
 * <pre>
 *   OPTIONS ...                                    204 No Content
 *   Origin: https://app.example                    Access-Control-Allow-Origin: https://app.example
 *   Access-Control-Request-Method: POST     --->   Access-Control-Allow-Methods: DELETE, GET, HEAD, PATCH, POST
 *   Access-Control-Request-Headers: x, y           Access-Control-Allow-Headers: x, y
 *                                                  Access-Control-Max-Age: 7200
 * </pre>
 *
 * <p>Cookies, for whatever stands between the page and the node and wants them, are taken from pages of known places alone, as with their WebSockets.
 */
final class ForeignPages {
    private static final int NO_CONTENT = 204;
    private static final int SWITCHING = 101;
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final String REQUEST_METHOD = "Access-Control-Request-Method";
    private static final String REQUEST_HEADERS = "Access-Control-Request-Headers";
    private static final String METHODS = "DELETE, GET, HEAD, PATCH, POST";

    /** What a page may see of an answer beyond the few headers that it may see of any. */
    private static final String EXPOSED = "Accept-Encoding, Allow, ETag, Location, Retry-After, WWW-Authenticate";

    /** For so long browsers need not ask again; none remembers it for longer than a day, and Chromium for two hours. */
    private static final String MAX_AGE_SECONDS = "7200";

    /** Bodies of these, or of no type, are sent to any server without asking it: what a form can send. */
    private static final Set<String> FORMS =
            Set.of("application/x-www-form-urlencoded", "multipart/form-data", "text/plain", "none/none");

    private final OriginRule origins;

    ForeignPages(OriginRule origins) {
        this.origins = origins;
    }

    /** Whether a browser asks what a page may do. */
    static boolean isPreflight(HttpRequest request) {
        return request.method().equals(HttpMethods.OPTIONS)
                && request.getHeader("Origin").isPresent()
                && request.getHeader(REQUEST_METHOD).isPresent();
    }

    /**
     * Answers that, without what {@link #allow} adds: the same for all paths and methods, for whatever is wrong with those is better told in answer to the request itself.
     *
     * @throws ProblemException if the page may do nothing
     */
    HttpResponse preflight(HttpRequest request) {
        if (!isAllowed(request)) {
            throw refused(request);
        }
        HttpResponse answer = Answers.nothing(NO_CONTENT)
                .addHeader(RawHeader.create("Access-Control-Allow-Methods", METHODS))
                .addHeader(RawHeader.create("Access-Control-Max-Age", MAX_AGE_SECONDS));
        String headers = HeaderLines.joined(request, REQUEST_HEADERS).orElse(null);
        return headers == null ? answer : answer.addHeader(RawHeader.create("Access-Control-Allow-Headers", headers));
    }

    /** @throws ProblemException if a page that may do nothing has sent what might change something, and was not held back by its browser */
    void check(HttpRequest request) {
        if (request.method().equals(HttpMethods.POST)
                && FORMS.contains(JsonBody.mediaType(request))
                && !isAllowed(request)) {
            throw refused(request);
        }
    }

    /** The answer, for the page too if it may have it. That it depends on the page is for caches, so it is said to everybody. */
    HttpResponse allow(HttpRequest request, HttpResponse answer) {
        if (answer.status().intValue() == SWITCHING
                || answer.getHeader(ALLOW_ORIGIN).isPresent()) {
            return answer;
        }
        List<HttpHeader> headers = new ArrayList<>();
        headers.add(RawHeader.create("Vary", "Origin"));
        String origin = header(request, "Origin");
        if (origin != null && isAllowed(request)) {
            headers.add(RawHeader.create(ALLOW_ORIGIN, origin));
            headers.add(RawHeader.create("Access-Control-Expose-Headers", EXPOSED));
            if (origins.knows(origin, header(request, "Host"))) {
                headers.add(RawHeader.create("Access-Control-Allow-Credentials", "true"));
            }
        }
        return answer.addHeaders(headers);
    }

    private boolean isAllowed(HttpRequest request) {
        return origins.allows(header(request, "Origin"), header(request, "Host"));
    }

    private static ProblemException refused(HttpRequest request) {
        return Problem.of(
                        ProblemKind.FORBIDDEN,
                        "Pages from " + Problem.quoted(header(request, "Origin"))
                                + " may not use this node: allow them with sluice.websocket.origins.")
                .asException();
    }

    private static String header(HttpRequest request, String name) {
        return request.getHeader(name).map(HttpHeader::value).orElse(null);
    }
}
