/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.Connection;
import akka.http.javadsl.model.headers.RawHeader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Makes responses. */
public final class Answers {
    private static final ContentType PROBLEM = ContentTypes.parse(Problem.MEDIA_TYPE);
    private static final String RETRY_AFTER_SECONDS = "1";
    private static final String WEBSOCKET_VERSION = "13";

    private Answers() {}

    /** 200, with a value as JSON. */
    public static HttpResponse json(Object value) {
        return json(200, value);
    }

    public static HttpResponse json(int status, Object value) {
        return bytes(status, ContentTypes.APPLICATION_JSON, line(value));
    }

    /** So that the next prompt of a shell, or the next answer, begins a line. */
    private static byte[] line(Object value) {
        byte[] json = Json.bytes(value);
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }

    public static HttpResponse text(int status, String text) {
        return bytes(status, ContentTypes.TEXT_PLAIN_UTF8, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Some bytes of a kind. */
    public static HttpResponse bytes(int status, ContentType type, byte[] bytes) {
        return HttpResponse.create().withStatus(status).withEntity(HttpEntities.create(type, bytes));
    }

    /** A status alone. */
    public static HttpResponse nothing(int status) {
        return HttpResponse.create().withStatus(status);
    }

    /** @param instance the path of the request; null if it is not known */
    public static HttpResponse problem(Problem problem, String instance) {
        return bytes(problem.kind().status(), PROBLEM, line(problem.document(instance)))
                .addHeaders(headers(problem));
    }

    /** What HTTP wants beside the status (RFC 9110, section 15; RFC 6455, section 4.4). */
    private static List<HttpHeader> headers(Problem problem) {
        ProblemKind kind = problem.kind();
        return switch (kind) {
            case UNAUTHORIZED -> List.of(RawHeader.create("WWW-Authenticate", "Bearer realm=\"sluice\""));
            case WRONG_ENCODING -> List.of(RawHeader.create("Accept-Encoding", ContentCoding.KNOWN));
            case UPGRADE_REQUIRED ->
                List.of(
                        Connection.create("Upgrade"),
                        RawHeader.create("Upgrade", "websocket"),
                        RawHeader.create("Sec-WebSocket-Version", WEBSOCKET_VERSION));
            default -> kind.isPassing() ? List.of(RawHeader.create("Retry-After", retrySeconds(problem))) : List.of();
        };
    }

    private static String retrySeconds(Problem problem) {
        return problem.more().get(Problem.RETRY_AFTER_MS) instanceof Integer ms
                ? Long.toString((ms + 999L) / 1000)
                : RETRY_AFTER_SECONDS;
    }
}
