/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.http.encoding.Encoding;
import io.sluice.http.filter.Filter;
import io.sluice.http.filter.FilterSyntaxException;
import io.sluice.http.route.Grant;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads a grant from its request, and again from its token. Nothing is ignored and no limit is optional, so that a
 * mistake in an application, such as an undefined variable, is refused and never widens a grant.
 */
final class GrantJson {
    static final String LIFETIME = "lifetime_ms";

    /** A parameter may be a decimal, so its digits are kept. */
    private static final ObjectReader EXACT = Json.MAPPER
            .reader()
            .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);

    /** A quoted text, a comment, or the name of a parameter. SQL's own parser runs in another process. */
    private static final Pattern SQL_TOKEN =
            Pattern.compile("(?s)(['\"`]).*?\\1|--[^\\r\\n]*|/\\*.*?\\*/|:([\\p{L}\\p{N}_@]+)");

    private GrantJson() {}

    static JsonNode parse(byte[] json) {
        try {
            return EXACT.readTree(json);
        } catch (JsonProcessingException e) {
            throw JsonBody.bad("The body " + Json.fault(e) + ".");
        } catch (IOException | NumberFormatException e) {
            throw JsonBody.bad("The body has a character or a number that is out of range.");
        }
    }

    static JsonBody body(JsonNode json) {
        return JsonBody.of(json, "subject", LIFETIME, "read", "write", "query");
    }

    static Grant grant(JsonNode json) {
        JsonBody body = body(json);
        Function<String, Member> member = name -> new Member(name, body.node(name));
        Grant grant = new Grant(
                subject(member.apply("subject")),
                entries(member.apply("read"), GrantJson::read),
                entries(member.apply("write"), GrantJson::write),
                member.apply("query").optional().map(GrantJson::query));
        if (grant.reads().isEmpty() && grant.writes().isEmpty() && grant.query().isEmpty()) {
            throw JsonBody.bad("The grant allows nothing: add read, write or query.");
        }
        return grant;
    }

    private static String subject(Member subject) {
        if (subject.text().length() > Grant.SUBJECT_LENGTH_MAX) {
            throw subject.wrong("must have at most " + Grant.SUBJECT_LENGTH_MAX + " characters");
        }
        return subject.text();
    }

    private static <T> List<T> entries(Member list, Function<Member, T> reader) {
        List<T> entries = new ArrayList<>();
        Set<String> topics = new HashSet<>();
        for (Member entry : list.elements()) {
            entries.add(reader.apply(entry));
            Member topic = entry.get("topic");
            if (TopicNames.violation(topic.text()).isPresent()) {
                throw topic.wrong("must be the name of one topic");
            } else if (!topics.add(topic.text())) {
                throw list.wrong("has the topic " + Problem.quoted(topic.text()) + " twice");
            }
        }
        return entries;
    }

    private static Grant.Read read(Member entry) {
        entry.allowOnly("topic", "filter", "parameters", "all", "key", "value");
        Optional<String> filter = entry.get("filter").optional().map(Member::text);
        if (filter.isPresent() ? entry.has("all") : !entry.get("all").json().booleanValue()) {
            throw entry.wrong("needs either a filter, or \"all\": true for the whole topic");
        } else if (filter.isEmpty() && entry.has("parameters")) {
            throw entry.wrong("has parameters, but no filter");
        }
        Map<String, Object> parameters = new HashMap<>();
        entry.get("parameters").members().forEach((name, value) -> parameters.put(name, parameter(value)));
        try {
            if (filter.isPresent()) {
                Filter.parse(filter.get(), parameters);
            }
        } catch (FilterSyntaxException e) {
            throw entry.wrong("has an invalid " + e.getMessage());
        }
        return new Grant.Read(
                entry.get("topic").text(),
                filter,
                parameters,
                encoding(entry.get("key")),
                encoding(entry.get("value")));
    }

    private static Object parameter(Member value) {
        return value.json().isArray()
                ? value.elements().stream().map(Member::scalar).toList()
                : value.scalar();
    }

    private static Encoding encoding(Member side) {
        if (side.optional().isEmpty()) {
            return Encoding.UTF8;
        } else if (!"schema".equals(side.json().textValue())) {
            throw side.wrong("is an encoding and can only be \"schema\": select records with a filter");
        }
        return Encoding.SCHEMA;
    }

    private static Grant.Write write(Member entry) {
        entry.allowOnly("topic", "key", "key_prefix");
        boolean isPrefix = entry.has("key_prefix");
        if (isPrefix == entry.has("key")) {
            throw entry.wrong("needs either key or key_prefix");
        }
        return new Grant.Write(
                entry.get("topic").text(),
                entry.get(isPrefix ? "key_prefix" : "key").text(),
                isPrefix);
    }

    private static Grant.Query query(Member query) {
        query.allowOnly("sql", "parameters", "settings");
        String sql = query.get("sql").text();
        List<String> used =
                SQL_TOKEN.matcher(sql).results().map(token -> token.group(2)).toList();
        ObjectNode request = Json.MAPPER.createObjectNode().put("sql", sql);
        query.get("parameters").members().forEach((name, value) -> {
            parameter(value);
            if (!used.contains(name)) {
                throw value.wrong("is not used by the query");
            }
            request.withObjectProperty("parameters").set(name, value.json());
        });
        query.get("settings")
                .members()
                .forEach((name, value) -> request.withObjectProperty("settings")
                        .put(name, value.scalar().toString()));
        return new Grant.Query(request);
    }

    /** A part of the body, which may be missing, with its path for refusals. */
    private record Member(String path, JsonNode json) {
        Member get(String name) {
            return new Member(path + "." + name, json.path(name));
        }

        boolean has(String name) {
            return json.has(name);
        }

        Optional<Member> optional() {
            return json.isMissingNode() ? Optional.empty() : Optional.of(this);
        }

        void allowOnly(String... known) {
            for (String name : members().keySet()) {
                if (!List.of(known).contains(name)) {
                    throw get(name).wrong("is unknown; only " + String.join(", ", known) + " are known");
                }
            }
        }

        Map<String, Member> members() {
            if (!json.isObject() && !json.isMissingNode()) {
                throw wrong("must be an object");
            }
            Map<String, Member> members = new HashMap<>();
            json.fieldNames().forEachRemaining(name -> members.put(name, get(name)));
            return members;
        }

        List<Member> elements() {
            if (!json.isArray() && !json.isMissingNode()) {
                throw wrong("must be a list");
            }
            return IntStream.range(0, json.size())
                    .mapToObj(i -> new Member(path + "[" + i + "]", json.get(i)))
                    .toList();
        }

        String text() {
            if (!json.isTextual() || json.textValue().isEmpty()) {
                throw wrong("must be a string that is not empty");
            }
            return unicode();
        }

        Object scalar() {
            return switch (json.getNodeType()) {
                case STRING -> unicode();
                case NUMBER -> json.decimalValue();
                case BOOLEAN -> json.booleanValue();
                default -> throw wrong("must be a string, a number or a boolean");
            };
        }

        /** Half a character would become a question mark in UTF-8, and so stand for another customer's name. */
        private String unicode() {
            if (Encoding.utf8(json.textValue()) == null) {
                throw wrong("has half of a surrogate pair");
            }
            return json.textValue();
        }

        ProblemException wrong(String fault) {
            return JsonBody.bad("The member " + Problem.quoted(path) + " " + fault + ".");
        }
    }
}
