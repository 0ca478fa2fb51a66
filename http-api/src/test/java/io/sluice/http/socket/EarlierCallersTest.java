/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.HttpRequest;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.cluster.security.AuditLog;
import io.sluice.cluster.security.Session;
import io.sluice.cluster.security.acl.Access;
import io.sluice.cluster.security.acl.AclIndex;
import io.sluice.cluster.security.acl.Authorizer;
import io.sluice.http.operate.MetricsRoutes;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.ProblemException;
import io.sluice.http.testing.OpenCaller;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Overloads of internal classes that earlier versions had. They stay, and no new ones are added. */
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
    void metricsAreNotOpenUnlessTheCallerSaysSo() {
        MetricsRoutes routes = new MetricsRoutes(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT), Runnable::run);

        assertGuarded(routes.endpoints().get(0), "DESCRIBE");
    }
}
