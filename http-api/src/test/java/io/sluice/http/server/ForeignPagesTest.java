/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import io.sluice.http.auth.OriginRule;
import io.sluice.http.route.Answers;
import io.sluice.http.route.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What browsers are told of pages of other origins. */
class ForeignPagesTest {
    private static final String APP = "https://app.example";
    private static final String EVIL = "https://evil.example";

    private static ForeignPages pages(String... allowed) {
        return new ForeignPages(new OriginRule(List.of(allowed), List::of));
    }

    private static HttpRequest from(HttpRequest request, String origin) {
        return request.addHeader(RawHeader.create("Host", "node:8080")).addHeader(RawHeader.create("Origin", origin));
    }

    private static HttpRequest preflight(String origin) {
        return from(HttpRequest.OPTIONS("/v1/topics/t/records"), origin)
                .addHeader(RawHeader.create("Access-Control-Request-Method", "POST"))
                .addHeader(RawHeader.create("Access-Control-Request-Headers", "content-type,x-mine"));
    }

    private static Map<String, String> headers(HttpResponse response) {
        Map<String, String> headers = new TreeMap<>();
        response.getHeaders()
                .forEach(header -> assertThat(headers.put(header.name(), header.value()))
                        .as("%s is there once", header.name())
                        .isNull());
        return headers;
    }

    @Test
    void aPageThatIsAllowedIsToldWhatItMaySend() {
        ForeignPages pages = pages(APP);
        HttpRequest asked = preflight(APP);

        HttpResponse answer = pages.allow(asked, pages.preflight(asked));

        assertThat(ForeignPages.isPreflight(asked)).isTrue();
        assertThat(answer.status().intValue()).isEqualTo(204);
        assertThat(headers(answer))
                .containsEntry("Access-Control-Allow-Origin", APP)
                .containsEntry("Access-Control-Allow-Methods", "DELETE, GET, HEAD, PATCH, POST")
                .containsEntry("Access-Control-Allow-Headers", "content-type,x-mine")
                .containsEntry("Access-Control-Allow-Credentials", "true")
                .containsEntry("Access-Control-Max-Age", "7200")
                .containsEntry("Vary", "Origin");
    }

    @Test
    void anyOtherIsToldWhichSettingWouldAllowItAndNothingElse() {
        ForeignPages pages = pages(APP);

        assertThatThrownBy(() -> pages.preflight(preflight(EVIL)))
                .isInstanceOf(ProblemException.class)
                .hasMessage(
                        "Pages from \"https://evil.example\" may not use this node: allow them with sluice.websocket.origins.");
        assertThat(headers(pages.allow(preflight(EVIL), Answers.nothing(403)))).containsOnlyKeys("Vary");
    }

    @Test
    void everyAnswerIsForThePageThatIsAllowedAndTellsCachesSo() {
        ForeignPages pages = pages(APP);

        assertThat(headers(pages.allow(from(HttpRequest.GET("/x"), APP), Answers.nothing(503))))
                .containsEntry("Access-Control-Allow-Origin", APP)
                .containsEntry("Vary", "Origin")
                .hasEntrySatisfying(
                        "Access-Control-Expose-Headers",
                        exposed -> assertThat(exposed).contains("Location", "Retry-After"));
        assertThat(headers(pages.allow(from(HttpRequest.GET("/x"), EVIL), Answers.nothing(200))))
                .containsOnlyKeys("Vary");
        assertThat(headers(pages.allow(HttpRequest.GET("/x"), Answers.nothing(200))))
                .containsOnlyKeys("Vary");
    }

    @Test
    void cookiesAreNotTakenFromPagesOfJustAnywhere() {
        assertThat(headers(pages("*").allow(from(HttpRequest.GET("/x"), EVIL), Answers.nothing(200))))
                .containsEntry("Access-Control-Allow-Origin", EVIL)
                .doesNotContainKey("Access-Control-Allow-Credentials");
        assertThat(headers(pages("null").allow(from(HttpRequest.GET("/x"), "null"), Answers.nothing(200))))
                .containsEntry("Access-Control-Allow-Origin", "null")
                .doesNotContainKey("Access-Control-Allow-Credentials");
    }

    @Test
    void whatIsForAllPagesStaysSo() {
        HttpResponse script = Answers.nothing(200).addHeader(RawHeader.create("Access-Control-Allow-Origin", "*"));

        assertThat(headers(pages(APP).allow(from(HttpRequest.GET("/sluice.js"), APP), script)))
                .containsExactly(Map.entry("Access-Control-Allow-Origin", "*"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text/plain; charset=UTF-8",
                "application/x-www-form-urlencoded",
                "multipart/form-data; boundary=x"
            })
    void whatAFormCouldSendIsRefusedFromAPageThatMayDoNothing(String type) {
        ContentType form = ContentTypes.parse(type);
        HttpRequest post = HttpRequest.POST("/v1/tickets").withEntity(HttpEntities.create(form, new byte[] {'x'}));

        assertThatThrownBy(() -> pages(APP).check(from(post, EVIL))).isInstanceOf(ProblemException.class);
        assertThatCode(() -> pages(APP).check(from(post, APP))).doesNotThrowAnyException();
        assertThatCode(() -> pages(APP).check(post)).doesNotThrowAnyException();
    }

    @Test
    void aPostOfNothingIsWhatAFormCouldSend() {
        assertThatThrownBy(() -> pages(APP).check(from(HttpRequest.POST("/v1/tickets"), EVIL)))
                .isInstanceOf(ProblemException.class);
    }
}
