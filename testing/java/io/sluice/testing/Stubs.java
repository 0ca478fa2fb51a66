/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing;

import java.lang.reflect.Proxy;
import java.util.Map;

/** Implementations of interfaces with fixed results. */
public final class Stubs {
    private Stubs() {}

    /** @param results by the name of the method; other methods return null */
    public static <T> T stub(Class<T> type, Map<String, Object> results) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> results.get(method.getName())));
    }
}
