/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.stream;

import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import io.sluice.http.route.HeaderLines;
import java.util.Arrays;
import java.util.Set;

/**
 * Keeps browsers from giving up. For an {@code EventSource} any status but 200 is the end (HTML Living Standard, 9.2.3), and the page stands still until it is loaded anew. So what passes by
 * itself (the node starts, there is an election, a limit is reached) is told as an event of a stream that ends: that one the browser takes up again, when {@code retry} says. Any
 * other refusal stays what it is.
 */
public final class EventSources {
    private static final Set<String> PATH_ENDS = Set.of("/stream", "/v1/sql/events");
    private static final Set<Integer> PASSING = Set.of(429, 503, 504);

    private EventSources() {}

    /** The answer for whoever has asked. */
    public static HttpResponse keep(HttpRequest request, HttpResponse answer) {
        if (!PASSING.contains(answer.status().intValue())
                || !(answer.entity() instanceof HttpEntity.Strict document)
                || !isEventSource(request)) {
            return answer;
        }
        // an event without the id that the browser came with would make it forget where it is
        return answer.withStatus(200)
                .removeHeader("Retry-After")
                .addHeader(RawHeader.create("Cache-Control", "no-cache"))
                .withEntity(
                        StreamFormat.EVENTS.contentType(),
                        StreamFormat.EVENTS
                                .problem(
                                        header(request, StreamQuery.LAST_EVENT_ID),
                                        line(document.getData().toArray()))
                                .toArray());
    }

    /** An answer ends with a newline, which would end the event. */
    private static byte[] line(byte[] json) {
        int last = json.length - 1;
        return last >= 0 && json[last] == '\n' ? Arrays.copyOf(json, last) : json;
    }

    private static boolean isEventSource(HttpRequest request) {
        return PATH_ENDS.stream().anyMatch(request.getUri().path()::endsWith)
                && HeaderLines.joined(request, "Accept").orElse("").contains(StreamFormat.EVENTS.mediaType());
    }

    private static String header(HttpRequest request, String name) {
        return request.getHeader(name).map(HttpHeader::value).orElse("");
    }
}
