/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.kafka.testing.Cluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One node with logins and ACLs. Each test has subjects of its own. */
class RegistryApiIT {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private static Cluster cluster;
    private static Api api;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        cluster = Api.start(
                data,
                1,
                Map.of(
                        "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT",
                        "sasl.enabled.mechanisms", "PLAIN",
                        "sasl.jaas.config", PLAIN + "user_root=\"pw\" user_app=\"pw\";",
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:root"));
        api = new Api(cluster.member(1), "root");
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                api.broker().bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "username=\"root\" password=\"pw\";"))) {
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "mine", PatternType.LITERAL),
                            new AccessControlEntry("User:app", "*", AclOperation.WRITE, AclPermissionType.ALLOW))))
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aSchemaIsStoredAsItsLibraryPrintsItAndFoundAgain() throws Exception {
        api.expect("""
                POST /subjects/a%2Fb/versions?normalize=False&x=1 {schema: {type: 'string'}, x: 1, ruleSet: {}} => {subject: 'a/b', version: 1}
                POST /subjects/a%2Fb/versions {schema: '"string"'} => {version: 1}
                POST /subjects/a%2Fb {schema: '"string"'} => {version: 1, schemaType: 'AVRO', guid: '095d71cf-1255-6b9d-5e33-0ad575b3df5d'}
                GET /schemas/guids/095d71cf-1255-6b9d-5e33-0ad575b3df5d => {schema: '"string"'}
                GET /subjects/a%2Fb/versions/-1/schema => 'string'
                POST /subjects/a%2Fb/versions {schema: '"string"', metadata: {properties: {a: 'b'}}} => {version: 2}
                GET /subjects/a%2Fb/versions/latest => {metadata: {properties: {a: 'b'}}}
                GET /subjects/a%2Fb/versions?offset=1&limit=1 => [2]
                GET /subjects?subjectPrefix=a%2F => ['a/b']
                GET /v1/subjects?search=A%2FB => {total: 1, owner: 'sluice'}
                GET /associations/resources/-/orders => []
                """);
        assertThat(api.send("GET", "/schemas?subjectPrefix=a%2F&latestOnly=true", null)
                        .findValuesAsText("version"))
                .containsExactly("2");
    }

    @Test
    void eachMistakeHasItsCode() throws Exception {
        api.expect("""
                POST /subjects/wrong/versions {schema: '"int"'} => {}
                GET /subjects/none/versions => 40401
                GET /subjects/wrong/versions/2 => 40402
                POST /compatibility/subjects/none/versions/1 {schema: '"int"'} => 40402
                POST /compatibility/subjects/none/versions/latest {schema: '"int"'} => {is_compatible: true}
                POST /subjects/wrong {schema: '"long"'} => 40403
                GET /schemas/ids/999999 => 40403
                GET /schemas/guids/x => 40403
                GET /config/wrong => 40408
                GET /config/wrong?defaultToGlobal=true => {compatibilityLevel: 'BACKWARD'}
                GET /mode/wrong => 40409
                POST /subjects/wrong/versions {schema: '"string"'} => 40901
                POST /subjects/wrong/versions {schema: '{}', schemaType: 'JSON'} => 40901
                POST /subjects/wrong/versions {schema: '{'} => 42201
                POST /subjects/wrong/versions {schema: '{}', schemaType: 'XML'} => 42201
                POST /subjects/wrong/versions {schema: '{"type": "int", "a": "\\\\ud800"}'} => 42201
                POST /subjects/wrong/versions {schema: '{"type": "int", "a": 1e99999999999}'} => 42201
                POST /subjects/wrong/versions {schema: '"int"', references: [{name: 'P', subject: 'wrong', version: 1.5}]} => 42201
                POST /subjects/wrong/versions {} => 42201
                POST /subjects/wrong/versions {schema: '"int"', ruleSet: {domainRules: [{name: 'encrypt'}]}} => 42201
                POST /subjects/wrong/versions {schema: '"P"', references: [{name: 'P', subject: 'none', version: 1}]} => 42201
                GET /subjects/wrong/versions/0 => 42202
                PUT /config/wrong {compatibility: 'sideways'} => 42203
                PUT /mode/wrong {mode: 'x'} => 42204
                GET /subjects/:.eu:wrong/versions => 42208
                POST /subjects/a%0Ab/versions {schema: '"int"'} => 42208
                POST /subjects/wrong/versions [] => 40001
                """);
    }

    /** A union reads another if it has all its branches. Version 1 is [null, int], and version 2 is [null, string]. */
    @ParameterizedTest
    @CsvSource({
        "NONE, 11111",
        "BACKWARD, 10100",
        "BACKWARD_TRANSITIVE, 00100",
        "FORWARD, 11000",
        "FORWARD_TRANSITIVE, 01000",
        "FULL, 10000",
        "full_transitive, 00000"
    })
    void eachLevelChecksItsVersionsInItsDirections(String level, String verdicts) throws Exception {
        api.expect("""
                PUT /config/@ {compatibility: 'NONE'} => {compatibility: 'NONE'}
                POST /subjects/@/versions {schema: ['null', 'int']} => {version: 1}
                POST /subjects/@/versions {schema: ['null', 'string']} => {version: 2}
                POST /subjects/@/versions {schema: ['boolean']} => {version: 3}
                DELETE /subjects/@/versions/latest => 3
                PUT /config/@ {compatibility: '@'} => {}
                """.replace("@", level));
        List<String> candidates =
                List.of("'string', 'null'", "'null'", "'null', 'int', 'string'", "'int', 'null'", "'boolean'");

        for (int i = 0; i < candidates.size(); i++) {
            api.expect("POST /compatibility/subjects/%s/versions {schema: [%s]} => {is_compatible: %s}"
                    .formatted(level, candidates.get(i), verdicts.charAt(i) == '1'));
        }
    }

    @Test
    void fullTransitiveProtectsAnOlderVersionInBothDirections() throws Exception {
        api.expect("""
                PUT /config/all {compatibility: 'FULL_TRANSITIVE'} => {compatibility: 'FULL_TRANSITIVE'}
                POST /subjects/all/versions {schema: {@: [{name: 'a', type: 'long', default: 0}]}} => {version: 1}
                POST /subjects/all/versions {schema: {@: []}} => {version: 2}
                POST /subjects/all/versions {schema: {@: [{name: 'a', type: 'int', default: 0}]}} => 40901
                POST /subjects/all/versions {schema: {@: [{name: 'a', type: 'double', default: 0.5}]}} => 40901
                DELETE /subjects/all/versions/1 => 1
                POST /subjects/all/versions {schema: {@: [{name: 'a', type: 'int', default: 0}]}} => {version: 3}
                """.replace("@", "type: 'record', name: 'R', fields"));
    }

    @Test
    void theLenientPolicyLetsAnOpenObjectGainAProperty() throws Exception {
        api.expect("""
                POST /subjects/open/versions {schemaType: 'JSON', schema: {type: 'object'}} => {version: 1}
                POST /subjects/open/versions {schemaType: 'JSON', schema: @} => 40901
                PUT /config/open {compatibilityPolicy: 'lenient'} => {compatibilityPolicy: 'LENIENT'}
                POST /subjects/open/versions {schemaType: 'JSON', schema: @} => {version: 2}
                """.replace("@", "{type: 'object', properties: {tip: {type: 'integer'}}}"));
    }

    @Test
    void theListOfTypesNeedsOnlyALogin() throws Exception {
        new Api(api.broker(), "app").expect("GET /schemas/types => ['JSON', 'PROTOBUF', 'AVRO']");
        new Api(api.broker(), null).expect("GET /schemas/types => 40101");
    }

    @Test
    void aRequestCanOnlyAskForTheNextVersion() throws Exception {
        api.expect("""
                POST /subjects/next/versions {schema: '"int"'} => {version: 1}
                POST /subjects/next/versions {schema: '"long"', version: 1} => 42201
                POST /subjects/next/versions {schema: '"long"', version: 3} => 42201
                POST /subjects/next/versions {schema: '"long"', version: 2} => {version: 2}
                """);
    }

    @Test
    void aDeletedVersionIsHiddenWhileItsSubjectHasOthers() throws Exception {
        api.expect("""
                POST /subjects/half/versions {schema: '"int"'} => {version: 1}
                POST /subjects/half/versions {schema: '"long"'} => {version: 2}
                DELETE /subjects/half/versions/1 => 1
                GET /subjects/half/versions/1 => 40402
                POST /compatibility/subjects/half/versions/1 {schema: '"int"'} => 40402
                GET /subjects/half/versions?deleted=true => [1, 2]
                """);
    }

    @Test
    void aDeletedVersionKeepsItsIdUntilItIsDeletedPermanently() throws Exception {
        String schema = "{schema: {type: 'int', use: 'deletes'}}";
        JsonNode id = api.send("POST", "/subjects/gone/versions", schema).get("id");

        api.expect("""
                PUT /config/gone {compatibility: 'FULL'} => {}
                DELETE /subjects/gone?permanent=true => 40405
                DELETE /subjects/gone/versions/1?permanent=true => 40407
                DELETE /subjects/gone/versions/1 => 1
                DELETE /subjects/gone/versions/1 => 40406
                GET /subjects?subjectPrefix=gone => []
                GET /subjects?subjectPrefix=gone&deletedOnly=true => ['gone']
                GET /subjects/gone/versions/1?deleted=true => {deleted: true}
                GET /schemas/ids/ID => {schemaType: 'AVRO'}
                GET /schemas/ids/ID/subjects => []
                POST /subjects/gone/versions SCHEMA => {id: ID, version: 2}
                GET /schemas/ids/ID/versions?deleted=true => [{subject: 'gone', version: 2}]
                GET /subjects/gone/versions?deletedOnly=true => []
                DELETE /subjects/gone => [2]
                DELETE /subjects/gone => 40404
                GET /config/gone => {compatibilityLevel: 'FULL'}
                DELETE /subjects/gone?permanent=true => [2]
                GET /config/gone => 40408
                GET /schemas/ids/ID => 40403
                """.replace("ID", id.asText()).replace("SCHEMA", schema));
    }

    @Test
    void aReferencedVersionStays() throws Exception {
        api.expect("""
                POST /subjects/part/versions {schema: {type: 'fixed', name: 'Part', size: 2}} => {}
                POST /subjects/whole/versions {schema: ['Part'], references: [{name: 'Part', subject: 'part', version: -1}]} => {}
                GET /subjects/whole/versions/1 => {schema: '["Part"]', references: [{name: 'Part', subject: 'part', version: 1}]}
                DELETE /subjects/part => 42206
                DELETE /subjects/whole => [1]
                GET /subjects/part/versions/1/referencedby => []
                DELETE /subjects/part/versions/1 => 1
                POST /subjects/late/versions {schema: ['Part'], references: [{name: 'Part', subject: 'part', version: 1}]} => 42201
                DELETE /subjects/part?permanent=true => 42206
                """);
    }

    @Test
    void theNormalFormDecidesWhenItIsAskedForAndWhenASearchFindsNothing() throws Exception {
        api.expect("""
                POST /subjects/form/versions {schema: {type: 'int', b: 1, a: 2}} => {version: 1}
                POST /subjects/form {schema: {type: 'int', a: 2, b: 1}} => {version: 1}
                POST /subjects/form/versions?normalize=true {schema: {type: 'int', a: 2, b: 1}} => {version: 1}
                POST /subjects/form/versions {schema: {type: 'int', a: 2, b: 1}} => {version: 2}
                PUT /config/form {normalize: true} => {normalize: true}
                POST /subjects/form/versions {schema: {type: 'int', d: 1, c: 2}} => {schema: '{"type":"int","c":2,"d":1}'}
                DELETE /config/form => {normalize: true, compatibilityLevel: 'BACKWARD'}
                """);
    }

    @Test
    void bothFormsOfAProtobufFileAreOneVersion() throws Exception {
        api.expect(
                "POST /subjects/proto/versions {schemaType: 'PROTOBUF', schema: 'message A { optional A b = 2; }'} => {}");

        JsonNode serialized = api.send("GET", "/subjects/proto/versions/1?format=serialized", null)
                .get("schema");

        assertThat(serialized.asText()).isBase64();
        api.expect(
                "POST /subjects/proto/versions {schemaType: 'PROTOBUF', schema: " + serialized + "} => {version: 1}");
    }

    @Test
    void theModeDecidesWhoChoosesIds() throws Exception {
        api.expect("""
                POST /subjects/moved/versions {schema: '"int"', id: 5000} => 42205
                POST /subjects/moved/versions {schema: '"int"'} => {version: 1}
                PUT /mode/moved {mode: 'IMPORT'} => 42205
                PUT /mode/moved?force=true {mode: 'import'} => {mode: 'IMPORT'}
                POST /subjects/moved/versions {schema: '"bytes"'} => 42205
                POST /subjects/moved/versions {schema: '"bytes"', id: 5000, version: 7} => {id: 5000, version: 7}
                POST /subjects/moved/versions {schema: '"null"', id: 5000, version: 8} => 42205
                POST /subjects/moved/versions {schema: '"null"', id: 5001, version: 7} => 42205
                PUT /mode/moved {mode: 'READONLY'} => {}
                POST /subjects/moved/versions {schema: '"bytes"'} => {id: 5000}
                POST /subjects/moved/versions {schema: ['bytes']} => 42205
                DELETE /subjects/moved => 42205
                DELETE /mode/moved => {mode: 'READONLY'}
                POST /subjects/moved/versions {schema: ['bytes']} => {id: 5001, version: 8}
                """);
    }

    @Test
    void aSubjectHasTheRightsOfItsTopic() throws Exception {
        JsonNode hidden =
                api.send("POST", "/subjects/hidden/versions", "{schema: {type: 'fixed', name: 'H', size: 1}}");
        JsonNode shared =
                api.send("POST", "/subjects/shared/versions", "{schema: {type: 'fixed', name: 'S', size: 1}}");
        api.expect(
                "POST /subjects/mine-value/versions {schema: ['S'], references: [{name: 'S', subject: 'shared', version: 1}]} => {}");

        new Api(api.broker(), null).expect("GET /subjects => 40101");
        new Api(api.broker(), "app").expect("""
                POST /subjects/mine-key/versions {schema: '"int"'} => {version: 1}
                GET /subjects => ['mine-key', 'mine-value']
                GET /v1/subjects => {total: 2}
                GET /schemas?subjectPrefix=hidden => []
                GET /subjects/shared/versions/1 => {version: 1}
                GET /schemas/ids/%s/subjects => []
                GET /schemas/ids/%s => 40301
                GET /subjects/hidden/versions/1 => 40301
                GET /subjects/none/versions/1 => 40301
                POST /subjects/hidden {schema: '"int"'} => 40301
                POST /subjects/hidden/versions {schema: '"int"'} => 40301
                POST /subjects/mine/versions {schema: ['H'], references: [{name: 'H', subject: 'hidden', version: 1}]} => 40301
                PUT /config/mine-key {compatibility: 'BACKWARD'} => {compatibility: 'BACKWARD'}
                PUT /config/mine-key {compatibility: 'NONE'} => 40301
                PUT /config/hidden {compatibility: 'BACKWARD'} => 40301
                PUT /config {compatibility: 'BACKWARD'} => 40301
                PUT /mode/mine-key {mode: 'READONLY'} => 40301
                DELETE /subjects/mine-key => 40301
                POST /v1/schemas/take-over => {status: 403}
                """.formatted(shared.get("id"), hidden.get("id")));
        api.expect("PUT /mode/mine {mode: 'IMPORT'} => {}");
        new Api(api.broker(), "app").expect("POST /subjects/mine/versions {schema: ['int'], id: 2147483647} => 40301");
        JsonNode referrer = api.send(
                "POST",
                "/subjects/hidden-referrer/versions",
                "{schema: ['int'], references: [{name: 'K', subject: 'mine-key', version: 1}]}");
        api.expect("GET /subjects/mine-key/versions/1/referencedby => [" + referrer.get("id") + "]");
        new Api(api.broker(), "app").expect("GET /subjects/mine-key/versions/1/referencedby => []");
    }

    @Test
    void aSchemaMayHaveOneMebibyteAndASubject1024Characters() throws Exception {
        String largest = "\"int\"" + " ".repeat((1 << 20) - 5);

        api.expect("POST /subjects/large/versions {schema: '" + largest + "'} => {}");
        api.expect("POST /subjects/large/versions {schema: '" + largest + " '} => 42209");
        api.expect("GET /subjects/" + "s".repeat(1024) + "/versions => 40401");
        api.expect("GET /subjects/" + "s".repeat(1025) + "/versions => 42208");

        assertThat(api.text("/metrics"))
                .containsPattern("sluice_schemas_refused_total.*sluice.schemas.schema.max.bytes.* 1");
    }

    @Test
    void metadataMayHave64Kibibytes() throws Exception {
        String request = "POST /subjects/noted/versions {schema: ['int'], metadata: {a: '" + "x".repeat(65_536 - 8);

        api.expect(request + "'}} => {}\n" + request + "x'}} => 42209");
    }
}
