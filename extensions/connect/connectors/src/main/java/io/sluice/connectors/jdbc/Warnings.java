/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.connectors.Messages;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The table {@code sluice_warnings}, which says where the copy may differ. A line stays until a user deletes it. */
final class Warnings {
    private static final Logger LOG = LoggerFactory.getLogger(Warnings.class);
    private static final int MAX_SHOWN = 1_000;

    private final String connector;
    private final BiConsumer<String, String> notices;
    private final Set<String> shown = new HashSet<>();

    /** What the current batch has stored. Each of its records may have the same to say. */
    private final Set<String> stored = new HashSet<>();

    private Database database;
    private boolean available;

    /** The notices take a subject and its line, or null to withdraw it. */
    Warnings(String connector, BiConsumer<String, String> notices) {
        this.connector = connector;
        this.notices = notices;
    }

    /** If the table is optional and may not be used, a line lasts only as long as its task. */
    void open(Database database, boolean optional) throws SQLException {
        this.database = database;
        String definition = "connector %s, id char(36), message %s, PRIMARY KEY (connector, id)"
                .formatted(TableDefinition.keyText(database.dialect()), TableDefinition.text(database.dialect()));
        available = database.provide("sluice_warnings", definition, optional);
        reload();
    }

    boolean isEmpty() {
        return shown.isEmpty();
    }

    void beginBatch() {
        stored.clear();
    }

    /** Commits. Call it before the step that it is about, which a crash could otherwise leave unannounced. */
    void add(String text) throws SQLException {
        if (!stored.add(text)) {
            return;
        }
        String message = Messages.oneLine(text);
        if (available) {
            String sql = "INSERT INTO sluice_warnings (connector, id, message) VALUES (?, ?, ?)"
                    + database.dialect().onConflict(List.of("connector", "id"), List.of());
            database.update(
                    sql,
                    connector,
                    UUID.nameUUIDFromBytes(message.getBytes(UTF_8)).toString(),
                    message);
            database.connection().commit();
        }
        show(message);
    }

    void reload() throws SQLException {
        if (!available) {
            return;
        }
        var messages = new HashSet<String>();
        String sql = "SELECT message FROM sluice_warnings WHERE connector = ? ORDER BY id LIMIT " + MAX_SHOWN;
        database.query(sql, connector).forEach(row -> messages.add(row.get(0)));
        database.connection().commit();
        shown.stream().filter(message -> !messages.contains(message)).forEach(message -> notices.accept(message, null));
        shown.retainAll(messages);
        messages.forEach(this::show);
        notices.accept("more", shown.size() < MAX_SHOWN ? null : "The target's table sluice_warnings has all warnings");
    }

    void clear() throws SQLException {
        if (available) {
            database.update("DELETE FROM sluice_warnings WHERE connector = ?", connector);
        }
    }

    private void show(String message) {
        if (shown.size() < MAX_SHOWN && shown.add(message)) {
            LOG.warn("{}", message);
            notices.accept(message, available ? message + ". Then delete this line from sluice_warnings" : message);
        }
    }
}
