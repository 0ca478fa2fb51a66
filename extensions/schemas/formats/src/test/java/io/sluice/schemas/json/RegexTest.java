/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import io.sluice.schemas.Codec;
import io.sluice.schemas.SchemaLimits;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegexTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            ^(?!tmp-).+$ ; pen ; tmp-pen
            ^(?=.*\\d)(?=.*[A-Z]).{4,}$ ; aB3d ; ab3d
            (?<!\\.)json$ ; json ; a.json
            (?<=^a+)b ; aab ; cab
            ^(["'])\\w+\\1$ ; "a" ; "a'
            ^(")?a\\1$ ; a ; "a
            ^(?<first_one>.)\\k<first_one>$ ; aa ; ab
            ^\\p{Letter}+$ ; Größe ; a1
            ^[\\p{gc=Decimal_Number}\\p{Script=Greek}]+$ ; α1 ; a1
            ^\\p{sc=Grek}\\P{Alphabetic}\\p{ASCII}\\p{Any}$ ; α1aü ; αaaü
            ^\\u{1F600}\\ud83d\\ude00$ ; 😀😀 ; 😀
            ^[a-z]{2,65535}$ ; ab ; a
            ^((a{999}){999}){999}|b ; b ; a
            (?i)^\\u0416$ ; ж ; з
            ^(?=a)a$ ; a ; `a\n`
            ^(?=a)a\\sb ; a\u00a0b ; a_b
            ^(?=a)a\\b ; aü ; ab
            ^(?=.)[a&&[]{x}$ ; &{x} ; b{x}
            ^(?=.)[+-\\s][^\\s-z]$ ; -a ; --
            ^a\\cj[\\b]\\0?[^]$ ; `a\n\bc` ; `a\nbc`
            """)
    void aPatternMeansWhatItDoesInEcmaScript(String pattern, String valid, String invalid) {
        Codec codec = JsonSchema.parse(
                        "{\"pattern\":" + TextNode.valueOf(pattern) + "}", Map.of(), SchemaLimits.DEFAULTS, true)
                .codec(List.of());

        codec.encode(TextNode.valueOf(valid));
        assertThatThrownBy(() -> codec.encode(TextNode.valueOf(invalid))).hasMessageContaining("must match");
    }
}
