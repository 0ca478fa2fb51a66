/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import io.sluice.engine.secret.SecretCipher;
import io.sluice.engine.secret.SecretSyntax;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.storage.ConfigBackingStore;

/**
 * Encrypts the secrets in task configurations before they are stored. A connector makes these from resolved values.
 * Connect restores a reference only under its original name, so a secret that moves to another name would be stored as
 * text. Connect's store is a final class, so this is a proxy of its interface.
 */
record TaskSecrets(ConfigBackingStore store, SecretTransformer transformer, SecretCipher cipher)
        implements InvocationHandler {
    ConfigBackingStore asStore() {
        return (ConfigBackingStore) Proxy.newProxyInstance(
                ConfigBackingStore.class.getClassLoader(), new Class<?>[] {ConfigBackingStore.class}, this);
    }

    @Override
    @SuppressWarnings("unchecked")
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("putTaskConfigs")) {
            arguments[1] = encrypted((String) arguments[0], (List<Map<String, String>>) arguments[1]);
        }
        try {
            return method.invoke(store, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    List<Map<String, String>> encrypted(String connector, List<Map<String, String>> tasks) {
        Map<String, String> stored =
                Objects.requireNonNullElse(store.snapshot().rawConnectorConfig(connector), Map.of());
        KnownSecrets secrets = transformer.secretsOf(connector, stored);
        return tasks.stream()
                .map(task -> encrypt(cipher, connector, task, stored, secrets))
                .toList();
    }

    /** What the connector's settings have as text is no secret, even if a weak password is a part of it. */
    static Map<String, String> encrypt(
            SecretCipher cipher,
            String connector,
            Map<String, String> task,
            Map<String, String> stored,
            KnownSecrets secrets) {
        Map<String, String> encrypted = new HashMap<>(task);
        encrypted.replaceAll((name, value) -> value == null
                        || name.equals("task.class")
                        || stored.containsValue(value)
                        || SecretSyntax.REFERENCE.matcher(value).matches()
                        || !secrets.occurIn(value)
                ? value
                : SecretSyntax.reference(SecretSyntax.ENCRYPTED, cipher.encrypt(connector, name, value)));
        return encrypted;
    }
}
