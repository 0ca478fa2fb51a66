/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.SlowReaderPolicy;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.cluster.security.AuditLog;
import io.sluice.cluster.security.Session;
import io.sluice.cluster.security.acl.Access;
import io.sluice.cluster.security.acl.AclIndex;
import io.sluice.cluster.security.acl.Authorizer;
import io.sluice.http.operate.MetricsRoutes;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.route.ProblemException;
import io.sluice.http.socket.frame.ClientFrame;
import io.sluice.http.socket.frame.From;
import io.sluice.http.socket.frame.Projection;
import io.sluice.http.socket.frame.ServerFrame;
import io.sluice.http.testing.OpenCaller;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Signatures that programs outside this repository call. */
class EarlierCallersTest {
    private static Exchange from(Caller caller) {
        return new Exchange(HttpRequest.GET("/"), action -> () -> {}, Map.of(), Map.of()).from(caller);
    }

    private static Caller withoutRights() {
        Access access = new Access(
                Session.anonymous(InetAddress.getLoopbackAddress(), "http"),
                new Authorizer(true, Set.of(), false, () -> AclIndex.EMPTY),
                new AuditLog(new SimpleMeterRegistry(), InstantSource.system()));
        return new OpenCaller(access, "test", 0);
    }

    private static void assertGuarded(Endpoint endpoint, String right) {
        assertThat(endpoint.right().needsLogin()).isTrue();
        assertThatCode(() -> endpoint.right().check().accept(from(new OpenCaller())))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> endpoint.right().check().accept(from(withoutRights())))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal -> assertThat(refusal.problem().detail()).contains(right + " on the cluster"));
    }

    @Test
    void anEndpointThatNamesNoRightIsForAdministrators() {
        Endpoint endpoint = Endpoint.of(
                HttpMethods.GET, "/own", exchange -> CompletableFuture.completedFuture(HttpResponse.create()));

        assertThat(endpoint.name()).isEqualTo("GET /own");
        assertGuarded(endpoint, "ALTER");
    }

    @Test
    void metricsAreNotOpenUnlessTheCallerSaysSo() {
        MetricsRoutes routes = new MetricsRoutes(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT), Runnable::run);

        assertGuarded(routes.endpoints().get(0), "DESCRIBE");
    }

    @Test
    void socketOptionsHaveTheDefaultGrace() {
        Duration second = Duration.ofSeconds(1);

        assertThat(new SocketOptions(1, 2, 3, 4, 5, 6, 7, second, Duration.ZERO, Set.of("*")))
                .isEqualTo(new SocketOptions(
                        1, 2, 3, 4, 5, 6, 7, second, Duration.ZERO, Set.of("*"), Duration.ofMinutes(1)));
    }

    @Test
    void socketsWithoutQueuesStillNeedALogin() {
        WebSocketRoute route = new WebSocketRoute(null, null, () -> null, null, new MemoryBudget(1));

        assertThat(route.endpoints()).hasSize(2).allMatch(endpoint -> endpoint.right()
                .needsLogin());
    }

    @Test
    void aSocketWithoutQueuesRefusesAWorker() {
        List<ServerFrame> sent = new ArrayList<>();
        From.Share share = new From.Share("workers", false);
        ClientFrame.Subscribe frame = new ClientFrame.Subscribe(
                "a",
                List.of(TopicSelection.all("orders")),
                share,
                null,
                Projection.ALL,
                SlowReaderPolicy.PAUSE,
                Isolation.READ_COMMITTED,
                ClientFrame.Grant.NONE);

        new SocketQueues(null, sent::add, Runnable::run).subscribe(frame, share);

        assertThat(sent)
                .containsExactly(new ServerFrame.Error("a", "INVALID_REQUEST", "this server has no queues", true));
    }
}
