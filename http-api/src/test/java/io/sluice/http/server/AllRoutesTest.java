/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class AllRoutesTest {
    private static final Routes ROUTES = () -> List.of(Endpoint.of(
            HttpMethods.GET,
            "/added",
            Right.OPEN,
            exchange -> CompletableFuture.completedFuture(HttpResponse.create())));

    @Test
    void addedRoutesAreRefusedUntilTheNodeIsReady() {
        assertThatThrownBy(() ->
                        askStartingNode(http -> ROUTES).toCompletableFuture().join())
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal -> assertThat(refusal.problem().kind()).isEqualTo(ProblemKind.NOT_READY));
    }

    @Test
    void routesThatNeedNoReadyNodeAnswerAtOnce() {
        HttpApi api = new HttpApi() {
            @Override
            public Routes routes(HttpServices http) {
                return ROUTES;
            }

            @Override
            public boolean needsReadyNode() {
                return false;
            }
        };

        assertThat(askStartingNode(api)).isCompleted();
    }

    private static CompletionStage<HttpResponse> askStartingNode(HttpApi api) {
        return Endpoints.with(List.of(api)).stream()
                .filter(endpoint -> endpoint.name().equals("GET /added"))
                .findFirst()
                .orElseThrow()
                .handler()
                .handle(null);
    }
}
