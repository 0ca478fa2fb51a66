/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.sluice.kafka.access.ApiRule.Enforcement;
import io.sluice.kafka.api.FrameHandler;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.testing.FakeNode;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Fails if an API could be served without a rule, or has a rule that no test exercises. */
class ApiRuleTest {
    private record RawHandler(short apiKey) implements FrameHandler {
        @Override
        public boolean carriesRecords() {
            return false;
        }

        @Override
        public void handle(RequestContext context, ByteBuf frame, Reply reply) {
            reply.nothing();
        }
    }

    @ParameterizedTest
    @CsvSource({"38, API 38 has no rule", "2, LIST_OFFSETS has a guard"})
    void anApiWhoseRightsCannotBeCheckedIsNotRegistered(short key, String message) {
        assertThatThrownBy(() -> ApiRule.enforce(new RawHandler(key), new FakeNode()))
                .hasMessageContaining(message);
    }

    @Test
    void onlyTheseApisHaveNoGuard() {
        assertThat(keys(Enforcement.OPEN)).containsExactly(17, 18, 36, 60);
        assertThat(keys(Enforcement.HANDLER)).containsExactly(0, 1, 3, 75, 78, 79);
        assertThat(keys(Enforcement.NODE)).containsExactly(10000, 10001, 10002, 10003, 10004);
    }

    /** Every login in the table uses the two SASL APIs. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"SASL_HANDSHAKE", "SASL_AUTHENTICATE", "HELLO", "REPLICA_FETCH", "LOG_READ", "APPEND", "CALL"})
    void theTableCoversEveryVersionAndTheDeclaredRights(ApiRule rule) {
        Case declared = Case.of(rule, null);

        List<Case> cases =
                RightsTable.CASES.stream().filter(use -> use.rule() == rule).toList();

        assertThat(ApiMessageType.fromApiKey(rule.key).name()).isEqualTo(rule.name());
        assertThat(cases.stream().flatMapToInt(Case::versions))
                .containsAll(declared.versions().boxed().toList());
        assertThat(cases).extracting(Case::needs).contains(declared.needs());
    }

    @Test
    void aGuardKeepsAllPropertiesOfItsHandler() {
        assertThat(GuardedHandler.class.getMethods()).noneMatch(Method::isDefault);
    }

    private static IntStream keys(Enforcement enforcement) {
        return Stream.of(ApiRule.values())
                .filter(rule -> rule.enforcement == enforcement)
                .mapToInt(rule -> rule.key);
    }
}
