/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.sluice.http.encoding.Encoding;
import io.sluice.http.route.Grant;
import io.sluice.http.route.Json;
import io.sluice.http.route.ProblemException;
import io.sluice.testing.Checkout;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A request means exactly what it says, or is refused. */
class GrantJsonTest {
    /** Takes the way of a token: the request is parsed, written and parsed again. */
    private static Grant read(String json) {
        return GrantJson.grant(GrantJson.parse(
                Json.bytes(GrantJson.parse(json.replace('\'', '"').getBytes(UTF_8)))));
    }

    @Test
    void theExampleOfTheManualIsRead() throws Exception {
        String page = Files.readString(Checkout.file("docs/reference/grants.md"));

        Grant grant = read(page.split("```(json)?", -1)[1]);

        assertThat(grant.reads())
                .extracting(Grant.Read::filter)
                .containsExactly(Optional.of("$.customer == :customer"), Optional.empty());
        assertThat(grant.writes())
                .containsExactly(new Grant.Write("carts", "ann", false), new Grant.Write("notes", "ann/", true));
        assertThat(grant.query()
                        .orElseThrow()
                        .request()
                        .at("/parameters/customer")
                        .asText())
                .isEqualTo("ann");
    }

    @Test
    void parametersKeepTheirTypesAndDigits() {
        Grant grant = read("{'subject':'a','read':[{'topic':'t','value':'schema','filter':'$.a in :a',"
                + "'parameters':{'a':[9007199254740993.10,true,'7']}}]}");

        Map<String, Object> parameters = Map.of("a", List.of(new BigDecimal("9007199254740993.10"), true, "7"));
        assertThat(grant.read("t"))
                .contains(new Grant.Read("t", Optional.of("$.a in :a"), parameters, Encoding.UTF8, Encoding.SCHEMA));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'reed':[] | reed
            'read':[] | allows nothing
            'read':null | must be a list
            'read':['t'] | must be an object
            'read':[{'topic':'t'}] | either a filter
            'read':[{'topic':'t','all':false}] | either a filter
            'read':[{'topic':'t','all':'true'}] | either a filter
            'read':[{'topic':'t','all':true,'filter':'key'}] | either a filter
            'read':[{'topic':'t','all':true,'parameters':{'a':1}}] | no filter
            'read':[{'topic':'t','all':true,'key':'ann'}] | is an encoding
            'read':[{'topic':'t','all':true,'filtre':'key'}] | is unknown
            'read':[{'topic':'*','all':true}] | one topic
            'read':[{'topic':'t','filter':'key'},{'topic':'t','all':true}] | twice
            'read':[{'topic':'t','filter':'key','filter':'value'}] | twice
            'read':[{'topic':'t','filter':null}] | not empty
            'read':[{'topic':'t','filter':''}] | not empty
            'read':[{'topic':'t','filter':' '}] | invalid filter
            'read':[{'topic':'t','filter':'key == :a'}] | invalid filter
            'read':[{'topic':'t','filter':'key','parameters':{'a':'x'}}] | invalid filter
            'read':[{'topic':'t','filter':'key startsWith :a','parameters':{'a':''}}] | invalid filter
            'read':[{'topic':'t','filter':'key == :a','parameters':{'a':null}}] | parameters.a
            'read':[{'topic':'t','filter':'key in :a','parameters':{'a':[null]}}] | parameters.a[0]
            'read':[{'topic':'t','filter':'key == :a','parameters':{'a':['x']}}] | invalid filter
            'write':[{'topic':'t'}] | either key
            'write':[{'topic':'t','key':'a','key_prefix':'a'}] | either key
            'write':[{'topic':'t','key':null}] | not empty
            'write':[{'topic':'t','key_prefix':''}] | not empty
            'write':[{'topic':'t','key':'\\ud800'}] | surrogate
            'query':{} | query.sql
            'query':{'sql':'s','variables':{}} | is unknown
            'query':{'sql':':a','parameters':{'a':null}} | must be a string
            'query':{'sql':':ab /* :a */ -- :a','parameters':{'a':1}} | is not used
            'query':{'sql':'s','parameters':{'a':1e99999999999}} | The body
            """)
    void aMistakeIsRefused(String members, String reason) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> read("{'subject':'ann'," + members + "}"))
                .satisfies(refused -> assertThat(refused.problem().detail()).contains(reason));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{'query':{'sql':'s'}}", "{'subject':'','query':{'sql':'s'}}"})
    void aGrantNeedsASubject(String json) {
        assertThatExceptionOfType(ProblemException.class).isThrownBy(() -> read(json));
    }
}
