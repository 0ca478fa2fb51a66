/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.process;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpRequest;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.node.Node;
import io.sluice.security.identity.Identity;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.value.Principal;
import io.sluice.testing.Stubs;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlCallsTest {
    @ParameterizedTest
    @CsvSource({
        "'', ANONYMOUS, true",
        "127.0.0.1:8088, ANONYMOUS, true",
        "0.0.0.0:8088, ANONYMOUS, false",
        "0.0.0.0:8088, alice, true"
    })
    void aPublicSecondPortLetsOnlyUsersChangeConnectors(String listen, String user, boolean allowed) {
        BrokerSettings settings =
                BrokerSettings.parse(Map.of("sluice.http.listen", "127.0.0.1:8080", "sluice.sql.listen", listen));
        SqlProcess process = Stubs.stub(SqlProcess.class, Map.of("call", new CompletableFuture<>()));
        SqlCalls calls = new SqlCalls(Stubs.stub(Node.class, Map.of("settings", settings, "service", process)));
        Caller caller =
                Stubs.stub(Caller.class, Map.of("identity", Identity.of(Principal.user(user)), "isProxied", false));
        ObjectNode request = SqlProcess.JSON.createObjectNode();

        var unused = calls.run(new Exchange(HttpRequest.create(), null, Map.of(), Map.of()).from(caller), request);

        assertThat(request.at("/connectors/read").textValue()).isEmpty();
        assertThat(request.at("/connectors/change").textValue()).matches(allowed ? "" : ".*without a login.*");
    }
}
