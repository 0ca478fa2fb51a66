/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.filter;

import io.sluice.http.encoding.DecodedHeaders;
import io.sluice.http.encoding.Encoding;
import io.sluice.http.encoding.Side;
import io.sluice.log.batch.Record;
import java.util.function.Predicate;

/**
 * A filter that guards records. A test of a field that is missing or cannot be read is unknown, like NULL in SQL, so no
 * record passes because of {@code !=} or {@code !}. Thread-safe.
 *
 * @param key the encoding in which records have their keys
 * @param value the same for values
 */
public record StrictFilter(Filter filter, Encoding key, Encoding value) {
    /** What follows for one record. */
    public enum Verdict {
        MATCH,
        NO_MATCH,
        /** The registry could not be asked, and the record may match later. */
        UNDECIDED
    }

    public Verdict judge(int partition, Record record) {
        Filter.Question question = filter.new Question(partition, record);
        // Most records end here, before all of their JSON is parsed.
        if (!question.holds(filter.expression()) && !question.isUndecided()) {
            return Verdict.NO_MATCH;
        }
        if (holds(filter.expression(), question, new Readability(this, record), false)) {
            return Verdict.MATCH;
        }
        return question.isUndecided() ? Verdict.UNDECIDED : Verdict.NO_MATCH;
    }

    /** Whether the encoding of this side matters to the filter. */
    public boolean reads(Side side) {
        return reads(filter.expression(), side);
    }

    public Encoding encoding(Side side) {
        return side == Side.KEY ? key : value;
    }

    /** @param unknown the result of a test that cannot be made: the one that counts against the record */
    private static boolean holds(Expression asked, Filter.Question question, Readability readable, boolean unknown) {
        if (asked instanceof Expression.And and) {
            return holds(and.left(), question, readable, unknown) && holds(and.right(), question, readable, unknown);
        } else if (asked instanceof Expression.Or or) {
            return holds(or.left(), question, readable, unknown) || holds(or.right(), question, readable, unknown);
        } else if (asked instanceof Expression.Not not) {
            return !holds(not.inner(), question, readable, !unknown);
        }
        // The test is always made, so that the question notes an undecided side.
        boolean result = question.holds(asked);
        var test = (Expression.Test) asked;
        return (readable.test(test.field()) && !question.lacksValueFor(test)) ? result : unknown;
    }

    private static boolean reads(Expression asked, Side side) {
        if (asked instanceof Expression.And and) {
            return reads(and.left(), side) || reads(and.right(), side);
        } else if (asked instanceof Expression.Or or) {
            return reads(or.left(), side) || reads(or.right(), side);
        } else if (asked instanceof Expression.Not not) {
            return reads(not.inner(), side);
        }
        return side(((Expression.Test) asked).field()) == side;
    }

    /** Null for headers and the partition. */
    private static Side side(Field field) {
        if (field == Field.Key.INSTANCE) {
            return Side.KEY;
        }
        return field == Field.Value.INSTANCE || field instanceof Field.Json ? Side.VALUE : null;
    }

    /** Which fields of one record can be read. Its JSON is checked at most once. */
    private static final class Readability implements Predicate<Field> {
        private final StrictFilter strict;
        private final Record record;
        private Boolean isJson;

        Readability(StrictFilter strict, Record record) {
            this.strict = strict;
            this.record = record;
        }

        @Override
        public boolean test(Field field) {
            Side side = side(field);
            DecodedHeaders.Outcome decoded =
                    side == null ? null : DecodedHeaders.outcome(record, side, strict.encoding(side));
            return (decoded == null || decoded.error() == null) && (!(field instanceof Field.Json) || isJson());
        }

        private boolean isJson() {
            if (isJson == null) {
                isJson = strict.filter().jsonFields().isUnambiguous(record.value());
            }
            return isJson;
        }
    }
}
