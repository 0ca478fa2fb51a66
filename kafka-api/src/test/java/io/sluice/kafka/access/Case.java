/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import io.sluice.security.acl.ResourceType;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * One way to use an API, with the rights that it needs.
 *
 * @param items the type of the resources that the request lists; null if it has no list
 * @param lastError the error without the last right; 0 if the response is a list that is filtered instead
 */
record Case(
        ApiRule rule,
        String variant,
        Function<Scene, ApiMessage> request,
        ResourceType items,
        List<Need> needs,
        int lastError,
        int minVersion,
        int maxVersion) {
    /** In all versions, with the rights that the rule declares. */
    static Case of(ApiRule rule, ResourceType items, Function<Scene, ApiMessage> request) {
        ApiMessageType type = ApiMessageType.fromApiKey(rule.key);
        Need[] needs = rule.rights.stream()
                .map(right -> new Need(right.operation, right.type))
                .toArray(Need[]::new);
        return new Case(
                        rule,
                        "",
                        request,
                        items,
                        List.of(),
                        0,
                        type.lowestSupportedVersion(),
                        type.highestSupportedVersion(false))
                .needing(needs);
    }

    static Case of(ApiRule rule, Function<Scene, ApiMessage> request) {
        return of(rule, null, request);
    }

    Case named(String name) {
        return new Case(rule, name, request, items, needs, lastError, minVersion, maxVersion);
    }

    Case needing(Need... rights) {
        int error = rights.length == 0 ? 0 : Need.error(rights[rights.length - 1].type());
        return new Case(rule, variant, request, items, List.of(rights), error, minVersion, maxVersion);
    }

    Case refusedWith(int error) {
        return new Case(rule, variant, request, items, needs, error, minVersion, maxVersion);
    }

    Case filtered() {
        return refusedWith(0);
    }

    Case from(int version) {
        return new Case(rule, variant, request, items, needs, lastError, version, maxVersion);
    }

    Case upTo(int version) {
        return new Case(rule, variant, request, items, needs, lastError, minVersion, version);
    }

    IntStream versions() {
        return IntStream.rangeClosed(minVersion, maxVersion);
    }

    int errorWithout(int need) {
        return need == needs.size() - 1 ? lastError : Need.error(needs.get(need).type());
    }

    @Override
    public String toString() {
        return (rule + " " + variant).strip();
    }
}
