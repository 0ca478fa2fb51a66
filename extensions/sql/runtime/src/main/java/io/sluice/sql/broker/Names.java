/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/** The names that the broker reserves for SQL. A job is a persistent query or a run of a live one. They are stored data. */
public final class Names {
    public static final String CATALOG = "__sluice_sql";

    /** The group of the processes, and the transactional id with which they change the catalog. */
    public static final String ENGINE = "sluice-sql";

    /** The job of a user's statements and lookups. It has no rights of its own. */
    public static final String SESSION = "session";

    public static final String PREFIX = "_sluice_sql_";

    private Names() {}

    /** The application of Kafka Streams. It is the group, and begins the names of changelogs and transactional ids. */
    public static String application(String job) {
        return PREFIX + job + "_query";
    }

    /** An empty topic with one partition. Kafka Streams gives the query's task to the process that is assigned it. */
    public static String task(String job) {
        return PREFIX + job + "_task";
    }

    public static String errors(String job) {
        return PREFIX + job + "_errors";
    }

    /** The job that writes a user's processing log. The broker derives the same name, and lets this user's jobs read it. */
    public static String logJob(String principal) {
        try {
            return "log-"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(principal.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }

    public static boolean isLog(String topic, String principal) {
        return topic.startsWith(PREFIX) && topic.equals(errors(logJob(principal)));
    }

    /** A group without members, which holds the rate of the query and the size of its state. */
    public static String figures(String job) {
        return PREFIX + job + "_figures";
    }

    public static String rows(String job) {
        return PREFIX + job + "_rows";
    }

    /** The job to which a topic, a group or a folder of state belongs. */
    public static Optional<String> job(String name) {
        int end = name.indexOf('_', PREFIX.length());
        return name.startsWith(PREFIX) && end > 0
                ? Optional.of(name.substring(PREFIX.length(), end))
                : Optional.empty();
    }
}
