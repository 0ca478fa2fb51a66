/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import com.fasterxml.jackson.core.type.TypeReference;
import jakarta.ws.rs.core.HttpHeaders;
import java.lang.reflect.Proxy;
import javax.crypto.SecretKey;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.runtime.rest.RestClient;

/**
 * Calls other workers, which means their nodes, with the engine's login. Connect alone would send the token of this
 * worker's port with forwarded requests, and no credentials with its own.
 */
final class NodeRestClient extends RestClient {
    private final HttpHeaders login;

    NodeRestClient(AbstractConfig config, String authorization) {
        super(config);
        this.login = headersWith(authorization);
    }

    /** The other variants end here. */
    @Override
    public <T> HttpResponse<T> httpRequest(
            String url,
            String method,
            HttpHeaders headers,
            Object body,
            TypeReference<T> responseFormat,
            SecretKey sessionKey,
            String signatureAlgorithm) {
        return super.httpRequest(url, method, login, body, responseFormat, sessionKey, signatureAlgorithm);
    }

    /** Connect reads this one header, with one of the interface's ten methods. */
    private static HttpHeaders headersWith(String authorization) {
        return (HttpHeaders) Proxy.newProxyInstance(
                HttpHeaders.class.getClassLoader(), new Class<?>[] {HttpHeaders.class}, (self, method, arguments) -> {
                    if (!method.getName().equals("getHeaderString")) {
                        throw new UnsupportedOperationException(method.getName());
                    }
                    return HttpHeaders.AUTHORIZATION.equals(arguments[0]) ? authorization : null;
                });
    }
}
