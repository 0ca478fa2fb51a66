/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import org.bson.BsonDocument;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            false | 'a'                  | 'a'                    | 'A'
            false | {a:[10]}             | {a:[10.0]}             | {a:[1]}
            false | 0                    | NumberDecimal('-0.00') | '0'
            false | NumberDecimal('NaN') | NaN                    | Infinity
            false | 9007199254740992     | 9007199254740992.0     | 9007199254740993
            true  | {a:'ø', b:1}         | {a:'o', b:1}           | {a:'o', b:2}
            """)
    void idsThatMayBeEqualAreFoldedIntoOne(boolean collation, String id, String same, String other) {
        assertThat(fold(id, collation)).isEqualTo(fold(same, collation)).isNotEqualTo(fold(other, collation));
    }

    private static String fold(String id, boolean collation) {
        return Ids.fold(BsonDocument.parse("{id:" + id + "}").get("id"), collation);
    }
}
