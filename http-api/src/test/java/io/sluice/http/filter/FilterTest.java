/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.sluice.http.encoding.DecodedHeaders;
import io.sluice.http.encoding.Encoding;
import io.sluice.http.encoding.Side;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FilterTest {
    private static final String VALUE = """
            {"user": {"country": "PL", "tags": ["new", "vip", {"deep": [10, 20]}], "user-id": 7},
             "amount": 100.50, "count": 12345678901234567890123, "small": 1e-3, "zero": 0, "ok": true, "nothing": null, "empty": {}, "text": "a\\"b\\u00fc"}
            """;

    private static ByteBuffer utf8(String text) {
        return text == null ? null : ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Record record(String key, String value) {
        return new Record(
                5,
                6,
                utf8(key),
                utf8(value),
                List.of(
                        new Record.Header("source", utf8("web")),
                        new Record.Header("source", utf8("app")),
                        new Record.Header("content-type", utf8("text/plain")),
                        new Record.Header("none", null)));
    }

    private static boolean matches(String filter, Record record) throws FilterSyntaxException {
        return Filter.parse(filter).matches("orders", 3, record);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "?", "a\" || key != \"", "' || key || '", "\\", ":p", "null"})
    void aParameterIsOnlyCompared(String value) throws Exception {
        for (String text : List.of("key == :p", "key in ['x', :p]", "key startsWith :p", "key icontains :p")) {
            Filter filter = Filter.parse(text, Map.of("p", value));

            assertThat(filter.matches("t", 0, record(value, null))).isTrue();
            assertThat(filter.matches("t", 0, record("a", null))).isFalse();
            assertThat(filter.matches("t", 0, record(null, null))).isFalse();
        }
    }

    @Test
    void parametersKeepTheirTypesAlsoInLists() throws Exception {
        List<Integer> ids = IntStream.range(0, Parameters.MAX_ELEMENTS).boxed().toList();

        Filter filter = Filter.parse(
                "$.user.user-id in :ids && !(key in :none) && $.ok == :ok && $.amount >= :low && $.zero != :text",
                Map.of("ids", ids, "none", List.of(), "ok", true, "low", 100.5, "text", "0"));

        assertThat(filter.matches("t", 0, record("k", VALUE))).isTrue();
    }

    @Test
    void doubtfulParametersAreRefused() {
        assertRefused("key == :other", "a", ":other has no value");
        assertRefused("key == ':p'", "a", "is not used");
        assertRefused("key glob :p", "*", "cannot be a pattern");
        assertRefused("key startsWith :p", "", "is empty");
        assertRefused("$.a contains :p", "", "is empty");
        assertRefused("$.a == :p", "\ud800", "surrogate");
        assertRefused("headers[:p]", "a", "expected a string");
        assertRefused("key in :p", "a", "must be a list");
        assertRefused("key == :p", List.of("a"), "not a string");
        assertRefused("key in :p", Collections.nCopies(Parameters.MAX_ELEMENTS + 1, "a"), "exceeds");
    }

    private static void assertRefused(String filter, Object value, String reason) {
        assertThatThrownBy(() -> Filter.parse(filter, Map.of("p", value))).hasMessageContaining(reason);
    }

    @Test
    void halfOfASurrogatePairIsNoQuestionMark() throws Exception {
        assertThat(matches("$ icontains '?'", record("k", "\"\\ud800\""))).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            $.a != 1               ; {"a":2}              ; decoded ; MATCH
            $.a != 1               ; {"b":1}              ; decoded ; NO_MATCH
            $.a != 1               ; {"a":null}           ; decoded ; NO_MATCH
            $.a != null            ; {"b":1}              ; decoded ; NO_MATCH
            $.a == null            ; {"a":null}           ; decoded ; MATCH
            !($.a in [1, 2])       ; {"b":1}              ; decoded ; NO_MATCH
            !($.a glob "x*")       ; {"b":1}              ; decoded ; NO_MATCH
            !($.a contains "x")    ; {"b":1}              ; decoded ; NO_MATCH
            !($.a contains "x")    ; {"a":null}           ; decoded ; NO_MATCH
            !($.a contains "x")    ; {"a":[]}             ; decoded ; MATCH
            !$.a || $.a != 1       ; {"b":1}              ; decoded ; MATCH
            headers.h != "x"       ; text                 ; decoded ; NO_MATCH
            !headers.h             ; text                 ; decoded ; MATCH
            value != "x"           ;                      ; decoded ; NO_MATCH
            value == null          ;                      ; decoded ; MATCH
            $.a != 1               ; {"b":1}              ; failed  ; NO_MATCH
            !(value contains "x")  ; y                    ; failed  ; NO_MATCH
            $.a != 1               ; text                 ; decoded ; NO_MATCH
            !$.a                   ;                      ; decoded ; NO_MATCH
            !$.a                   ; {"a":1e99999999999}  ; decoded ; NO_MATCH
            $.a == 1               ; {"a":1,"a":2}        ; decoded ; NO_MATCH
            $.a == 1               ; {"a":1,              ; decoded ; NO_MATCH
            $.a == 1               ; {"a":1} {"a":2}      ; decoded ; NO_MATCH
            !$.a || key == "k"     ; text                 ; decoded ; MATCH
            $.a == 1               ; text                 ; lagging ; UNDECIDED
            $.a != 1               ; text                 ; lagging ; UNDECIDED
            $.a == 1 || key == "k" ; text                 ; lagging ; MATCH
            key == "x" && $.a == 1 ; text                 ; lagging ; NO_MATCH
            """)
    void aStrictFilterPassesNothingThatItCannotRead(
            String filter, String value, String state, StrictFilter.Verdict verdict) throws Exception {
        var outcome = new DecodedHeaders.Outcome(1, state.equals("decoded") ? null : state, state.equals("lagging"));
        var record = new Record(5, 6, utf8("k"), utf8(value), new DecodedHeaders(List.of(), null, outcome));

        var strict = new StrictFilter(Filter.parse(filter), Encoding.UTF8, Encoding.SCHEMA);

        assertThat(strict.judge(0, record)).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"{\"a\":1}; MATCH", "{}; NO_MATCH"})
    void aStrictFilterNeedsTheFieldEvenIfItExcludesNothing(String value, StrictFilter.Verdict verdict)
            throws Exception {
        var strict =
                new StrictFilter(Filter.parse("!($.a in :p)", Map.of("p", List.of())), Encoding.UTF8, Encoding.UTF8);

        assertThat(strict.judge(0, record("k", value))).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({
        "KEY, $.amount > 1000, false",
        "KEY, key == \"x\", true",
        "VALUE, key == \"x\", false",
        "VALUE, partition == 1 && $.amount > 1000, false",
        "VALUE, $.amount > 1000, true",
        "VALUE, value contains \"x-ray\", true"
    })
    void aPartWhoseSchemaIsNotAvailablePassesOnlyTheFiltersThatReadIt(Side side, String filter, boolean passes)
            throws Exception {
        var lagging = new DecodedHeaders.Outcome(-1, "retry later", true);
        var headers =
                new DecodedHeaders(List.of(), side == Side.KEY ? lagging : null, side == Side.VALUE ? lagging : null);

        assertThat(matches(filter, new Record(5, 6, utf8("k"), utf8(VALUE), headers)))
                .isEqualTo(passes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$.user.country == \"PL\" && $.amount > 100",
                "$.user.country == 'PL'",
                "$[\"user\"]['country'] != \"DE\"",
                "$.amount == 100.5 && $.amount == 1005e-1 && $.amount < 101 && $.amount >= 100.50",
                "$.count == 12345678901234567890123",
                "$.count > 12345678901234567890122",
                "$.small == 0.001",
                "$.zero == -0.0",
                "$.zero",
                "$.ok == true && $.ok != false",
                "$.nothing == null && $.nothing",
                "$.empty",
                "!$.missing && $.missing != 1 && !($.missing == 1) && !($.missing < 1) && !($.missing == null)",
                "$.user.tags[1] == \"vip\" && $.user.tags[2].deep[1] == 20",
                "!$.user.tags[3] && !$.user.tags.x && !$.user[0]",
                "$.user.user-id in [1, 7]",
                "$.text == \"a\\\"b\\u00fc\"",
                "$.amount != \"100.50\"",
                "$.user.country startsWith \"P\" && $.user.country glob \"?L\"",
                "!($.amount startsWith \"1\")",
                "key == \"eu-1\" && key startsWith \"eu\" && key glob \"*-1\" && key >= \"eu\"",
                "key in [\"x\", \"eu-1\"]",
                "partition == 3 && partition != 4 && partition in [3]",
                "headers.source == \"web\" && headers.content-type glob \"text/*\" && headers[\"none\"] == null",
                "!headers.other && headers.none",
                "$.a == 1 || $.b == 1 || key",
                "(key == 'x' || key == 'eu-1') && !(!key)",
                "key == 'x' && key == 'y' || partition == 3",
                "$",
                "value contains \"country\" && value startsWith \"{\" && value glob \"*PL*\" && value != \"{}\"",
                "!(value contains \"\\u00fc\") && $.text contains \"\\u00fc\" && value contains \"\" && !(value"
                        + " contains \"pl\")",
                "value && value != null && !(value == null) && value > \"{\" && !(value in [\"x\", \"\"])",
                "key contains \"u-\" && headers.source contains \"eb\" && !(headers.none contains \"\")",
                "$.user.country contains \"L\" && $.user.tags contains \"vip\" && $.user.tags[2].deep contains 20",
                "$.user.tags contains \"new\" && $.user.tags[1] == \"vip\" && $.user.tags[2].deep[0] == 10"
            })
    void holds(String filter) throws Exception {
        assertThat(matches(filter, record("eu-1", VALUE))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$.user.country == \"DE\"",
                "$.user.country == \"PL\" && $.amount > 100.5",
                "$.user.country > 1",
                "$.amount == \"100.5\"",
                "$.ok == 1",
                "$.user == \"PL\"",
                "$.user.tags == null",
                "$.missing.deeper == null",
                "headers.source == \"app\"",
                "key glob \"eu\"",
                "key contains \"EU\"",
                "value contains \"vip\\\" \"",
                "value == \"PL\"",
                "headers.other contains \"\"",
                "headers.other == null",
                "$.user.tags contains \"vi\"",
                "$.user.tags contains 10",
                "$.user contains \"country\"",
                "$.amount contains \"1\"",
                "$.amount contains 100.5",
                "$.missing contains \"x\"",
                "key == 'x' && (key == 'y' || partition == 3)"
            })
    void doesNotHold(String filter) throws Exception {
        assertThat(matches(filter, record("eu-1", VALUE))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no JSON", "{\"a\":", "[1,", "{\"b\": tru, \"a\": 1}", "{'a': 1}"})
    void inAValueThatIsNoJsonNothingIsThere(String value) throws Exception {
        assertThat(matches("$.a", record(null, value))).isFalse();
        assertThat(matches("$.a != 1 && !key", record(null, value))).isTrue();
    }

    @Test
    void aTombstoneHasNoValue() throws Exception {
        Record tombstone = record("k", null);

        assertThat(matches("$ || value || value contains \"\" || value == \"\" || value != null", tombstone))
                .isFalse();
        assertThat(matches("key == \"k\" && value == null && value in [\"x\", null] && value != \"\"", tombstone))
                .isTrue();
    }

    @Test
    void aRecordMayHaveNoKey() throws Exception {
        assertThat(matches("key == null && !key", record(null, "v"))).isTrue();
        assertThat(matches("key != null", record(null, "v"))).isFalse();
        assertThat(matches("key != null && key != \"k\"", record("", "v"))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "cancelled, order CANCELLED, true",
        "CANCELLED, größe: Cancelled, true",
        "aAb, AAAB, true",
        "cancelled, CANCELED, false",
        "[, {, false",
        "größe, GRÖßE, true",
        "größe, GROßE, false",
        "οδός, ΟΔΌΣ, true",
        "İstanbul, İSTANBUL, true"
    })
    void icontainsFindsUpperAndLowerCase(String sought, String text, boolean found) throws Exception {
        Record record = record(text, "{\"note\": \"" + text + "\"}");

        assertThat(matches("key icontains '" + sought + "'", record)).isEqualTo(found);
        assertThat(matches("$.note icontains '" + sought + "'", record)).isEqualTo(found);
    }

    @Test
    void textIsFoundInBytesOfAnyKind() throws Exception {
        // Given
        byte[] bytes = {0, -1, 'o', 'r', 'o', 'r', 'd', 'e', 'r', (byte) 0xe2, (byte) 0x82, (byte) 0xac, -1};
        ByteBuffer direct =
                ByteBuffer.allocateDirect(20).put(3, bytes).position(3).limit(3 + bytes.length);

        for (ByteBuffer value : List.of(ByteBuffer.wrap(bytes), direct, direct.asReadOnlyBuffer())) {
            Record record = new Record(1, 1, null, value, List.of());
            int position = value.position();

            // When, Then
            assertThat(matches("value contains \"order\" && value contains \"\u20ac\"", record))
                    .isTrue();
            assertThat(matches("value contains \"order\u20ad\" || value contains \"orders\"", record))
                    .isFalse();
            assertThat(value.position()).isEqualTo(position);
        }
    }

    @Property(tries = 3_000)
    void aPhraseIsFoundWhereTheTextHasIt(@ForAll long seed) throws Exception {
        // Given
        Random random = new Random(seed);
        String part = random(random, "abé🙂", 6);
        String text = random(random, "abé🙂", 24);

        // When
        Phrase phrase = new Phrase(part);

        // Then
        assertThat(List.of(phrase.isIn(utf8(text)), phrase.begins(utf8(text)), phrase.isAll(utf8(text))))
                .as("seed %d: %s in %s", seed, part, text)
                .containsExactly(text.contains(part), text.startsWith(part), text.equals(part));
    }

    @Test
    void ofANameThatIsThereTwiceTheFirstCounts() throws Exception {
        assertThat(matches("$.a == 1", record(null, "{\"a\": 1, \"a\": 2}"))).isTrue();
    }

    @Test
    void whatCantBeComputedWithIsNotThere() throws Exception {
        assertThat(matches("$.a > 1", record(null, "{\"a\": 1e1000000000}"))).isIn(true, false);
        assertThat(matches("$.b == 1", record(null, "{\"a\": " + "9".repeat(2000) + ", \"b\": 1}")))
                .isIn(true, false);
        assertThat(matches("$.a > 5", record(null, "{\"a\": 1e99999999999}"))).isFalse();
        assertThat(matches("$.a", record(null, "[".repeat(10_000)))).isFalse();
    }

    @Test
    void theBuffersOfARecordStayAsTheyAre() throws Exception {
        // Given
        ByteBuffer direct = ByteBuffer.allocateDirect(30).put(5, "{\"a\":1}".getBytes(StandardCharsets.UTF_8));
        Record record = new Record(1, 1, utf8("k"), direct.position(5).limit(12), List.of());

        // When
        boolean matches = matches("$.a == 1 && key == \"k\"", record);

        // Then
        assertThat(matches).isTrue();
        assertThat(direct.position()).isEqualTo(5);
        assertThat(record.key().position()).isZero();
    }

    @ParameterizedTest(name = "{index}: {0}")
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            ``                     ~ 1 ~ expected key, value, headers, partition or $, got the end
            amount == 1            ~ 1 ~ expected key, value, headers, partition or $, got 'amount'
            value.amount == 1      ~ 6 ~ value is the whole value; its JSON fields are written $.name
            value contains 404     ~ 16 ~ expected a string after contains, got '404'
            value == 404           ~ 10 ~ key, value and headers are text: write "404" in quotes
            value == "\\ud800"     ~ 10 ~ the string has half of a surrogate pair
            $.a contains           ~ 13 ~ expected a string, a number, true, false or null, got the end
            partition contains "1" ~ 11 ~ partition is a number, contains is for text
            "PL" == $.a            ~ 1 ~ expected key, value, headers, partition or $, got the string 'PL'
            $.a = 1                ~ 5 ~ '=' does not belong here: write ==
            $.a ==                 ~ 7 ~ expected a string, a number, true, false or null, got the end
            $.a == $.b             ~ 8 ~ expected a string, a number, true, false or null, got '$'
            $.a == 1 2             ~ 10 ~ expected &&, || or the end, got '2'
            $.a == 1 &&            ~ 12 ~ expected key, value, headers, partition or $, got the end
            ($.a == 1              ~ 10 ~ expected ')', got the end
            $.a == 1)              ~ 9 ~ expected &&, || or the end, got ')'
            $. == 1                ~ 4 ~ expected a name after '.', got '=='
            $[-1] == 1             ~ 3 ~ expected the name of a field in quotes or an index from 0 on, got '-1'
            $[1.5]                 ~ 3 ~ expected the name of a field in quotes or an index from 0 on, got '1.5'
            $[99999999999]         ~ 3 ~ expected the name of a field in quotes or an index from 0 on, got '99999999999'
            $['a'                  ~ 6 ~ expected ']', got the end
            $.a < true             ~ 7 ~ 'true' has no order: only == and != compare with it
            $.a == "x              ~ 8 ~ the string has no end
            $.a == "\\x"           ~ 9 ~ not an escape: one of \\\\ \\" \\' \\/ \\n \\r \\t \\uXXXX is
            $.a == "\\u12g4"       ~ 13 ~ expected four hexadecimal digits after \\u
            $.a == 1x              ~ 9 ~ 'x' does not belong to a number
            $.a == 1.              ~ 10 ~ expected a digit
            $.a in 1               ~ 8 ~ expected '[', got '1'
            $.a in []              ~ 9 ~ expected a string, a number, true, false or null, got ']'
            $.a in [1 2]           ~ 11 ~ expected ']', got '2'
            key glob 5             ~ 10 ~ expected a string after glob, got '5'
            headers == 1           ~ 9 ~ expected '[', got '=='
            headers[x]             ~ 9 ~ expected a string after [, got 'x'
            key == 5               ~ 8 ~ key, value and headers are text: write "5" in quotes
            headers.v in ["1", 2]  ~ 20 ~ key, value and headers are text: write "2" in quotes
            key != true            ~ 8 ~ key, value and headers are text: write "true" in quotes
            partition == "3"       ~ 14 ~ partition is a number, not the string '3'
            partition < null       ~ 13 ~ partition is a number, not 'null'
            partition glob "1*"    ~ 11 ~ partition is a number, glob is for text
            key & partition        ~ 5 ~ '&' does not belong here: write &&
            $.a == 1e99999999999   ~ 8 ~ the number is out of range
            """)
    void whatIsWrongIsToldWithTheCharacter(String filter, int position, String message) {
        // When
        FilterSyntaxException wrong = catchThrowableOfType(FilterSyntaxException.class, () -> Filter.parse(filter));

        // Then
        assertThat(wrong).hasMessage("filter, character " + position + ": " + message);
        assertThat(wrong.position()).isEqualTo(position);
    }

    @Test
    void depthAndLengthAreBounded() {
        assertThat(catchThrowableOfType(
                        FilterSyntaxException.class, () -> Filter.parse("(".repeat(1000) + "key" + ")".repeat(1000))))
                .hasMessageContaining("more than 64 parentheses");
        assertThat(catchThrowableOfType(FilterSyntaxException.class, () -> Filter.parse("!".repeat(1000) + "key")))
                .hasMessageContaining("more than 64 parentheses");
        assertThat(catchThrowableOfType(
                        FilterSyntaxException.class, () -> Filter.parse("key || ".repeat(1000) + "key")))
                .hasMessageContaining("longer than 4096 characters");
    }

    @Property(tries = 3_000)
    void aGlobIsWhatTheRegularExpressionIs(@ForAll long seed) {
        // Given
        Random random = new Random(seed);
        String pattern = random(random, "ab*?*🙂", 8);
        String text = random(random, "ab🙂", 10);
        StringBuilder regex = new StringBuilder();
        pattern.codePoints()
                .forEach(c -> regex.append(
                        c == '*' ? ".*" : c == '?' ? "." : Pattern.quote(new String(Character.toChars(c)))));

        // When
        boolean matches = new Glob(pattern).matches(text);

        // Then
        assertThat(matches)
                .as("seed %d: %s, %s", seed, pattern, text)
                .isEqualTo(Pattern.compile(regex.toString(), Pattern.DOTALL)
                        .matcher(text)
                        .matches());
    }

    private static String random(Random random, String alphabet, int length) {
        int[] codes = alphabet.codePoints().toArray();
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < random.nextInt(length); i++) {
            text.appendCodePoint(codes[random.nextInt(codes.length)]);
        }
        return text.toString();
    }

    @Test
    void aBackslashTakesTheMeaningFromAStar() {
        assertThat(new Glob("a\\*b").matches("a*b")).isTrue();
        assertThat(new Glob("a\\*b").matches("axb")).isFalse();
    }

    @Property(tries = 3_000)
    void textAtRandomIsAFilterOrToldWhyNot(@ForAll long seed) {
        // Given
        Random random = new Random(seed);
        String[] words = "$~.~a~key~value~headers~[~]~(~)~!~&&~||~==~<~1~-2.5~\"x\"~in~glob~contains~,~true~ ~'~\\~é"
                .split("~", -1);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < random.nextInt(12); i++) {
            text.append(words[random.nextInt(words.length)]);
        }

        // When, Then
        try {
            Filter.parse(text.toString()).matches("t", 0, record("k", VALUE));
        } catch (FilterSyntaxException e) {
            assertThat(e.position()).as("seed %d: %s", seed, text).isBetween(1, text.length() + 1);
        }
    }

    @ParameterizedTest
    @CsvSource({"$.n <= 2, true", "$.n <= 1.5, false", "$.n != 2, false", "$.paid == false, true"})
    void boundsAndFalseAreComparedExactly(String filter, boolean passes) throws Exception {
        assertThat(matches(filter, record(null, "{\"n\": 2, \"paid\": false}"))).isEqualTo(passes);
    }
}
