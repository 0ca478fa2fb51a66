/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

/**
 * The kinds of problems that a request can have, for programs: the {@code type} of a problem document is {@code urn:sluice:problem:} and the slug here,
 * its {@code title} is the title here.
 */
public enum ProblemKind {
    BAD_PARAMETER("bad-parameter", 400, "Invalid parameter"),
    BAD_BODY("bad-body", 400, "Invalid request body"),
    BAD_CONFIG("bad-config", 400, "Invalid configuration"),
    BAD_TOPIC("bad-topic", 400, "Invalid topic name or settings"),
    BAD_SQL("bad-sql", 400, "Invalid SQL statement"),
    LIVE_QUERY("live-query", 400, "A live query needs a stream"),
    UNAUTHORIZED("unauthorized", 401, "Authentication required"),
    FORBIDDEN("forbidden", 403, "Not allowed"),
    NOT_A_NODE("not-a-node", 403, "Not a node of this cluster"),
    BAD_REQUEST("bad-request", 400, "Malformed HTTP request"),
    NOTHING_HERE("nothing-here", 404, "Not found"),
    UNKNOWN_TOPIC("unknown-topic", 404, "Unknown topic"),
    UNKNOWN_PARTITION("unknown-partition", 404, "Unknown partition"),
    UNKNOWN_GROUP("unknown-group", 404, "Unknown group"),
    UNKNOWN_BACKUP("unknown-backup", 404, "Unknown backup or job"),
    UNKNOWN_CLIENT("unknown-client", 404, "Unknown MQTT client"),
    WRONG_METHOD("wrong-method", 405, "Method not allowed"),
    SLOW_REQUEST("slow-request", 408, "The request took too long to arrive"),
    TOPIC_EXISTS("topic-exists", 409, "The topic already exists"),
    OUT_OF_ORDER("out-of-order", 409, "Records out of order"),
    GROUP_IN_USE("group-in-use", 409, "The group has active members"),
    WRITER_FENCED("writer-fenced", 409, "The writer is fenced"),
    ACK_REFUSED("ack-refused", 409, "The acknowledgement was refused"),
    NOT_OPEN("not-open", 409, "The transaction is not open"),
    NOT_GIVEN_UP("not-given-up", 409, "The offsets were not given up"),
    BACKUP_REFUSED("backup-refused", 409, "The request about backups was refused"),
    RUN_GONE("run-gone", 410, "The query can't be continued"),
    TOO_LARGE("too-large", 413, "Too large"),
    WRONG_MEDIA_TYPE("wrong-media-type", 415, "Unsupported media type"),
    WRONG_ENCODING("wrong-encoding", 415, "Unsupported content encoding"),
    OFFSET_OUT_OF_RANGE("offset-out-of-range", 416, "Offset out of range"),
    LED_ELSEWHERE("led-elsewhere", 421, "Another node leads the partition"),
    UNKNOWN_HOST("unknown-host", 421, "Unknown host name"),
    REFUSED_RECORD("refused-record", 422, "Invalid record"),
    UPGRADE_REQUIRED("upgrade-required", 426, "WebSocket required"),
    TOO_MANY("too-many", 429, "Too many connections from one client"),
    OVER_QUOTA("over-quota", 429, "Quota exceeded"),
    SQL_LIMIT("sql-limit", 429, "A limit of SQL is reached"),
    INTERNAL("internal", 500, "Internal error"),
    NO_SECURITY("no-security", 501, "Users, ACLs or quotas are not available"),
    NO_ENGINE("no-engine", 501, "The engine can't run on this node"),
    ENGINE_DOWN("engine-down", 503, "The engine is not running"),
    TRANSACTION_ABORTED("transaction-aborted", 503, "The transaction was aborted"),
    BUSY("busy", 503, "Limit reached"),
    NOT_READY("not-ready", 503, "The node is not ready"),
    NO_LEADER("no-leader", 503, "No leader available"),
    NOT_ENOUGH_REPLICAS("not-enough-replicas", 503, "Not enough replicas"),
    SQL_UNAVAILABLE("sql-unavailable", 503, "The statement can't run at the moment"),
    REPAIRING("repairing", 503, "The records are being repaired"),
    STORE_UNAVAILABLE("store-unavailable", 503, "The object store is not available"),
    BACKUPS_UNAVAILABLE("backups-unavailable", 503, "Backups are not available at the moment"),
    SNAPSHOT_EXPIRED("snapshot-expired", 503, "A new snapshot is needed"),
    TIMED_OUT("timed-out", 504, "Timed out"),
    SNAPSHOT_TOO_LARGE("snapshot-too-large", 507, "The snapshot is too large");

    private static final String PREFIX = "urn:sluice:problem:";

    private final String slug;
    private final int status;
    private final String title;

    ProblemKind(String slug, int status, String title) {
        this.slug = slug;
        this.status = status;
        this.title = title;
    }

    /** The URI in {@code type}. */
    public String type() {
        return PREFIX + slug;
    }

    public String slug() {
        return slug;
    }

    /** Of the response. */
    public int status() {
        return status;
    }

    public String title() {
        return title;
    }

    /** Whether healthy clients meet it: before a login, during a start or an election, or when they try what applies. */
    public boolean isRoutine() {
        return switch (this) {
            case UNAUTHORIZED, LIVE_QUERY, TOPIC_EXISTS, LED_ELSEWHERE, NOT_READY, NO_LEADER, ENGINE_DOWN -> true;
            default -> status == 501;
        };
    }

    /** Whether the same request may well succeed in a moment. */
    public boolean isPassing() {
        return status == 503 || status == 504 || this == OVER_QUOTA;
    }
}
