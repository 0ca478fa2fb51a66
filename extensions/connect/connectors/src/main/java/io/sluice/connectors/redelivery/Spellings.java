/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Finds the letters whose key another record spells differently. Only the target knows that, so it is asked in batches. */
final class Spellings {
    /** The rows that a target may take for one. */
    record Similar(String table, String foldedKey) {}

    private record Question(Row row, Consumer<Similar> answer) {}

    private static final int BATCH_KEYS = 500;
    private static final int BATCH_CHARS = 1 << 18;

    private final Function<List<Row>, List<String>> foldKeys;
    private final List<Question> questions = new ArrayList<>();
    private final Map<Row, Similar> ofLetters = new HashMap<>();
    private final Map<Similar, String> firstKeys = new HashMap<>();
    private final Set<Similar> ambiguous = new HashSet<>();
    private long chars;

    Spellings(Function<List<Row>, List<String>> foldKeys) {
        this.foldKeys = foldKeys;
    }

    /** Takes the row of each letter, before any other. */
    void watch(Row row, Consumer<Similar> answer) {
        add(row, similar -> {
            ofLetters.put(row, similar);
            firstKeys.putIfAbsent(similar, row.key());
            answer.accept(similar);
        });
    }

    /** The answers come in the order of the calls, at the latest in {@link #flush}. */
    void add(Row row, Consumer<Similar> answer) {
        questions.add(new Question(row, answer));
        chars += row.key().length();
        if (questions.size() >= BATCH_KEYS || chars >= BATCH_CHARS) {
            flush();
        }
    }

    void flush() {
        List<String> folded =
                foldKeys.apply(questions.stream().map(Question::row).toList());
        for (int i = 0; i < questions.size(); i++) {
            Row row = questions.get(i).row();
            var similar = new Similar(row.table(), folded.get(i));
            if (!firstKeys.getOrDefault(similar, row.key()).equals(row.key())) {
                ambiguous.add(similar);
            }
            questions.get(i).answer().accept(similar);
        }
        questions.clear();
        chars = 0;
    }

    /** Empty if the key of this letter's row has only one spelling. */
    Optional<Similar> ambiguity(Row row) {
        return Optional.ofNullable(ofLetters.get(row)).filter(ambiguous::contains);
    }
}
