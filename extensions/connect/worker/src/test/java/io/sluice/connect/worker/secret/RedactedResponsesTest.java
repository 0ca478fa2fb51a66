/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.UriInfo;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.InstantSource;
import java.util.function.BiFunction;
import org.apache.kafka.connect.runtime.rest.entities.ErrorMessage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedactedResponsesTest {
    @ParameterizedTest
    @CsvSource({
        "/connectors/shop, Unknown: [hidden]",
        "/connectors/hunter2, Unknown: hunter2",
        "/connectors?expand=hunter2, Unknown: hunter2"
    })
    void anErrorHidesASecretUnlessThatWouldConfirmAGuess(String uri, String shown) {
        var known = new KnownSecrets(InstantSource.system());
        known.add("hunter2");
        UriInfo asked = stub(UriInfo.class, (method, arguments) -> URI.create(uri));
        ErrorMessage[] entity = {new ErrorMessage(404, "Unknown: hunter2")};
        var request = stub(ContainerRequestContext.class, (method, arguments) -> asked);
        var response = stub(ContainerResponseContext.class, (method, arguments) -> {
            if (method.equals("setEntity")) {
                entity[0] = (ErrorMessage) arguments[0];
            }
            return entity[0];
        });

        new RedactedResponses(known).filter(request, response);

        assertThat(entity[0].message()).isEqualTo(shown);
    }

    private static <T> T stub(Class<T> type, BiFunction<String, Object[], Object> results) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> results.apply(method.getName(), arguments)));
    }
}
