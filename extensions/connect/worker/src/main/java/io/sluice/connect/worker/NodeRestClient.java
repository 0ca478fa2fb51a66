/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import com.fasterxml.jackson.core.type.TypeReference;
import io.sluice.connect.worker.secret.WorkerSecrets;
import jakarta.ws.rs.core.HttpHeaders;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.SecretKey;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.runtime.rest.RestClient;

/**
 * Calls other workers, which means their nodes, with the engine's login. Connect alone would send the token of this
 * worker's port with forwarded requests, and no credentials with its own.
 */
final class NodeRestClient extends RestClient {
    private static final Pattern TASKS = Pattern.compile("/connectors/(.+)/tasks");

    private final HttpHeaders login;
    private final WorkerSecrets secrets;

    NodeRestClient(AbstractConfig config, String authorization, WorkerSecrets secrets) {
        super(config);
        this.secrets = secrets;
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
        return super.httpRequest(
                url, method, login, encrypted(url, body), responseFormat, sessionKey, signatureAlgorithm);
    }

    @SuppressWarnings("unchecked")
    private Object encrypted(String url, Object body) {
        Matcher tasks = TASKS.matcher(URI.create(url).getPath());
        return body instanceof List && tasks.matches()
                ? secrets.encrypted(tasks.group(1), (List<Map<String, String>>) body)
                : body;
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
