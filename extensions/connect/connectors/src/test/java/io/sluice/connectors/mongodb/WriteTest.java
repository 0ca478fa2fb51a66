/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.mongodb;

import static io.sluice.connectors.Records.change;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.model.DeleteOneModel;
import com.mongodb.client.model.ReplaceOneModel;
import io.sluice.connectors.Refusal;
import java.time.Instant;
import java.util.Map;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteTest {
    @ParameterizedTest
    @ValueSource(strings = {"{'$ne':null}", "{'_id':{'$gt':''}}", "{'a':1,'$where':'true'}", "{'$oid':'short'}"})
    void aKeyWithAnOperatorIsRefused(String key) {
        assertThatThrownBy(() -> Write.of(change(key, null))).isInstanceOf(Refusal.class);
    }

    @Test
    void aRegularExpressionInAKeyIsALiteral() {
        String pattern = "{'$regularExpression':{'pattern':'.*','options':''}}";

        var delete = (DeleteOneModel<?>) Write.of(change(pattern, null)).model();

        assertThat(delete.getFilter()).isEqualTo(BsonDocument.parse("{'_id':{'$eq':" + pattern + "}}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'$set':{'a':1}}", "{'_id':2}", "{'a':{'$timestamp':{'t':0,'i':0}}}", "{'a\\u0000':1}"})
    void aValueThatCannotReplaceItsDocumentIsRefused(String value) {
        assertThatThrownBy(() -> Write.of(change("1", value))).isInstanceOf(Refusal.class);
    }

    @Test
    void aValueThatIsNestedTooDeeplyIsRefused() {
        String value = "{'a':".repeat(250) + "1" + "}".repeat(250);

        assertThatThrownBy(() -> Write.of(change("1", value))).hasMessageContaining("180 levels");
    }

    @Test
    void theIdIsTheKeyOrTheFieldOrThePosition() {
        assertThat(replacement("{'id':7}", "{'n':1}")).isEqualTo(BsonDocument.parse("{_id:7, n:1}"));
        assertThat(replacement(null, "{'_id':'a'}")).isEqualTo(BsonDocument.parse("{_id:'a'}"));
        assertThat(replacement(null, "{}")).isEqualTo(BsonDocument.parse("{_id:'shop-2@17'}"));
    }

    @Test
    void theTypesOfADocumentSurviveTheTopic() {
        BsonDocument document = BsonDocument.parse("""
                {_id: ObjectId('65a1b2c3d4e5f60718293a4b'), at: ISODate('1960-01-02T03:04:05.678Z'), whole: 1.0,
                 big: NumberLong('9007199254740993'), price: NumberDecimal('1.50'), nan: NaN, none: null,
                 bytes: BinData(0, 'AP8='), list: [{time: Timestamp(1, 2)}, /a.c/i]}""");

        assertThat(Documents.toDocument((Map<?, ?>) Documents.toValue(document)))
                .isEqualTo(document);
    }

    @Test
    void keysWithinOneMillisecondStayDifferent() {
        Object key = Documents.exact(Map.of("a", Instant.EPOCH, "b", Instant.EPOCH.plusNanos(1_000)));

        assertThat(Documents.toBson(key))
                .isEqualTo(BsonDocument.parse("{a:{$date:0}, b:'1970-01-01T00:00:00.000001Z'}"));
    }

    @Test
    void theLargestTimestampSurvivesTheTopic() {
        var document = new BsonDocument("a", new BsonTimestamp(-1L));

        assertThat(Documents.toBson(Documents.toValue(document))).isEqualTo(document);
    }

    @Test
    void aFinishedCopyIsNotResumed() {
        var token = BsonDocument.parse("{_data:'82'}");
        var last = new Position(token, false, BsonDocument.parse("{_id:1}"));

        assertThat(Position.of(last.offset())).isEqualTo(new Position(token, false, null));
    }

    @Test
    void anOffsetMayBeRemovedButNotLoseItsToken() {
        assertThat(Position.of(null)).isNull();
        assertThatThrownBy(() -> Position.of(Map.of("copied", "{_id:1}"))).hasMessageContaining("resume token");
    }

    @Test
    void anOffsetKeepsTheTypeOfTheLastCopiedId() {
        var position =
                new Position(BsonDocument.parse("{_data:'82'}"), true, BsonDocument.parse("{_id:NumberLong(1)}"));

        assertThat(Position.of(position.offset())).isEqualTo(position);
    }

    private static Object replacement(String key, String value) {
        return ((ReplaceOneModel<?>) Write.of(change(key, value)).model()).getReplacement();
    }
}
