/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.headers.RawHeader;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Right;
import io.sluice.http.service.HttpServices;
import io.sluice.node.Node;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.value.Principal;
import io.sluice.testing.Checkout;
import io.sluice.testing.Stubs;
import io.sluice.testing.node.OpenSecurity;
import java.net.InetAddress;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectRightsTest {
    private static ConnectRights rights(Map<String, String> settings) {
        return new ConnectRights(BrokerSettings.parse(settings), OpenSecurity.create());
    }

    private static boolean allows(Right right, HttpRequest request, String user, boolean proxied) {
        Identity identity = Identity.of(Principal.user(user));
        Access access = Access.unrestricted(new Session(identity, InetAddress.getLoopbackAddress(), "http"));
        Caller caller = Stubs.stub(Caller.class, Map.of("identity", identity, "access", access, "isProxied", proxied));
        Throwable refusal = catchThrowable(
                () -> right.check().accept(new Exchange(request, null, Map.of(), Map.of()).from(caller)));
        if (refusal != null) {
            assertThat(refusal).hasMessageMatching(".*(another origin|sluice.security.open|own workers).*");
        }
        return refusal == null;
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:8080, '', ANONYMOUS, false, true",
        "127.0.0.1:8080, '', ANONYMOUS, true, false",
        "0.0.0.0:8080, '', ANONYMOUS, false, false",
        "0.0.0.0:8080, http, ANONYMOUS, false, false",
        "0.0.0.0:8080, connect, ANONYMOUS, false, true",
        "0.0.0.0:8080, '', alice, true, true"
    })
    void anOpenPortRefusesChangesOnly(String listen, String open, String user, boolean proxied, boolean allowed) {
        ConnectRights rights = rights(Map.of("sluice.http.listen", listen, "sluice.security.open", open));

        assertThat(allows(rights.toChange(Operation.ALTER), HttpRequest.create(), user, proxied))
                .isEqualTo(allowed);
        assertThat(allows(rights.toRead(Operation.DESCRIBE), HttpRequest.create(), user, proxied))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "http://localhost:8080, , true",
        "http://localhost:3000, , false",
        "null, , false",
        "https://public.example, same-origin, true",
        ", same-site, false",
        ", cross-site, false",
        ", none, true"
    })
    void onlyTheNodesOwnPagesAreServed(String origin, String site, boolean allowed) {
        HttpRequest request = HttpRequest.create().addHeader(RawHeader.create("Host", "localhost:8080"));
        request = origin == null ? request : request.addHeader(RawHeader.create("Origin", origin));
        request = site == null ? request : request.addHeader(RawHeader.create("Sec-Fetch-Site", site));

        assertThat(allows(rights(Map.of()).toRead(Operation.DESCRIBE), request, "alice", false))
                .isEqualTo(allowed);
    }

    @Test
    void aUserWithTheEnginesNameIsNoWorkerEvenWithoutAnAuthorizer() {
        assertThat(allows(rights(Map.of()).ofEngine(), HttpRequest.create(), "connect", false))
                .isFalse();
    }

    @Test
    void theDocumentationListsTheRightOfEveryRoute() throws Exception {
        Node node = Stubs.stub(Node.class, Map.of("settings", BrokerSettings.defaults()));
        HttpServices http = new HttpServices(
                node, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null);

        String table = new ConnectApi()
                .routes(http).endpoints().stream()
                        .filter(endpoint -> !endpoint.path().toString().startsWith("/connectors"))
                        .map(endpoint -> "| `" + endpoint.name() + "` | "
                                + endpoint.right().description() + " |\n")
                        .collect(Collectors.joining("", "| route | needs |\n|---|---|\n", "\n"));

        assertThat(Files.readString(Checkout.file("docs/reference/connect-api.md")))
                .withFailMessage("Replace the table of routes in docs/reference/connect-api.md with:%n%s", table)
                .contains(table);
    }
}
