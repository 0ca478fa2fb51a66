/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.sluice.kafka.api.RefusedRequests;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Message;

/** Finds the errors in a generated response, at any depth. The generated classes have no common getter for them. */
final class ResponseErrors {
    private static final ClassValue<Getters> GETTERS = new ClassValue<>() {
        @Override
        protected Getters computeValue(Class<?> type) {
            return new Getters(
                    named(type, "errorCode", "partitionErrorCode"),
                    named(type, "errorMessage"),
                    named(type, "name", "topicName", "resourceName", "groupId"),
                    Stream.of(type.getMethods())
                            .filter(ResponseErrors::returnsParts)
                            .toList());
        }
    };

    /** The first three are null if the class has no such field. */
    private record Getters(Method code, Method message, Method name, List<Method> parts) {}

    private ResponseErrors() {}

    static void log(RequestContext context, Message response) {
        log(context, response, null);
    }

    private static void log(RequestContext context, Object part, Object outerName) {
        Getters getters = GETTERS.get(part.getClass());
        Object name = getters.name() == null ? outerName : get(getters.name(), part);
        if (get(getters.code(), part) instanceof Short code && code != 0) {
            RefusedRequests.log(context, ErrorCode.of(code), () -> name, (String) get(getters.message(), part));
        }
        for (Method getter : getters.parts()) {
            if (get(getter, part) instanceof Collection<?> parts) {
                parts.forEach(inner -> log(context, inner, name));
            }
        }
    }

    private static Method named(Class<?> type, String... names) {
        return Stream.of(type.getMethods())
                .filter(method -> List.of(names).contains(method.getName()))
                .findFirst()
                .orElse(null);
    }

    private static boolean returnsParts(Method method) {
        return method.getParameterCount() == 0
                && ((Collection.class.isAssignableFrom(method.getReturnType())
                                && method.getReturnType().isMemberClass())
                        || (method.getGenericReturnType() instanceof ParameterizedType list
                                && list.getActualTypeArguments()[0] instanceof Class<?> element
                                && Message.class.isAssignableFrom(element)));
    }

    private static Object get(Method getter, Object part) {
        try {
            return getter == null ? null : getter.invoke(part);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("can't call " + getter, e);
        }
    }
}
