/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket.frame;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.StartPosition;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Reads where a subscription begins. {@code "earliest"}, {@code "latest"}, {@code "snapshot"}, or an object with one of {@code timestamp}, {@code offsets}, {@code group} and {@code share}, and with what goes with
 * that. One a frame.
 */
final class FromReader {
    private static final int MAX_GROUP_LENGTH = 1000;
    private static final Map<String, StartPosition> ENDS =
            Map.of("earliest", StartPosition.earliest(), "latest", StartPosition.latest());
    private static final Map<String, StartPosition> STARTS = Map.of(
            "earliest",
            StartPosition.earliest(),
            "latest",
            StartPosition.latest(),
            "snapshot",
            StartPosition.snapshot());

    /** Whether the server does. */
    private static final Map<String, Boolean> COMMITS = Map.of("client", false, "auto", true);

    /** What only goes with something else. */
    private static final Set<String> DETAILS = Set.of("otherwise", "commit", "ids", "ack");

    private final JsonParser in;
    private final FrameTokens tokens;
    private final Set<String> seen = new HashSet<>();

    private String only;
    private long timestamp;
    private Positions offsets;
    private Map<String, String> ids = Map.of();
    private StartPosition otherwise = StartPosition.earliest();
    private String group;
    private boolean autoCommit;
    private String share;
    private boolean autoAccept;

    FromReader(JsonParser in, FrameTokens tokens) {
        this.in = in;
        this.tokens = tokens;
    }

    From read() throws IOException, FrameTokens.Wrong {
        if (in.currentToken() == JsonToken.VALUE_STRING) {
            return new From.At(tokens.choice("from", STARTS));
        }
        tokens.expectObject("from", "'earliest', 'latest', 'snapshot' or an object");
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            in.nextToken();
            field(name, "from." + name);
        }
        if (only == null) {
            throw tokens.wrong("from", "expected one of timestamp, offsets, group and share, got none");
        }
        if (seen.contains("otherwise") && offsets == null && group == null) {
            throw tokens.wrong("from.otherwise", "allowed only with offsets or group");
        }
        if (seen.contains("commit") && group == null) {
            throw tokens.wrong("from.commit", "allowed only with group");
        }
        if (seen.contains("ids") && offsets == null) {
            throw tokens.wrong("from.ids", "allowed only with offsets");
        }
        if (seen.contains("ack") && share == null) {
            throw tokens.wrong("from.ack", "allowed only with share");
        }
        if (share != null) {
            return new From.Share(share, autoAccept);
        }
        if (group != null) {
            return new From.Group(group, otherwise, autoCommit);
        }
        return new From.At(
                offsets == null
                        ? new StartPosition.Timestamp(timestamp)
                        : new StartPosition.Offsets(offsets.ofTopics(ids), otherwise));
    }

    private void field(String name, String path) throws IOException, FrameTokens.Wrong {
        if (!seen.add(name) && DETAILS.contains(name)) {
            throw tokens.wrong(path, "given twice");
        }
        switch (name) {
            case "timestamp" -> timestamp = tokens.number(path, FrameTokens.MAX_NUMBER);
            case "group" -> group = tokens.string(path, 1, MAX_GROUP_LENGTH);
            case "share" -> share = tokens.string(path, 1, MAX_GROUP_LENGTH);
            case "ack" -> autoAccept = tokens.choice(path, COMMITS);
            case "offsets" -> offsets = TopicsReader.positions(in, tokens, path);
            case "ids" -> ids = TopicsReader.ids(in, tokens, path);
            case "otherwise" -> otherwise = tokens.choice(path, ENDS);
            case "commit" -> autoCommit = tokens.choice(path, COMMITS);
            default -> throw tokens.wrong(path, "unknown field");
        }
        if (!DETAILS.contains(name)) {
            if (only != null) {
                throw tokens.wrong(
                        "from", "expected one of timestamp, offsets, group and share, got " + only + " and " + name);
            }
            only = name;
        }
    }
}
