/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What a client needs to use an endpoint. The router enforces it before the handler runs, and the table in {@code docs/reference/rights.md} is generated from it.
 *
 * @param needsLogin whether the request is authenticated
 * @param acceptsGrant whether the holder of a grant gets as far as the handler
 * @param description for the table
 * @param check throws a {@link ProblemException} if the right is missing
 */
public record Right(boolean needsLogin, boolean acceptsGrant, String description, Consumer<Exchange> check) {
    /** For endpoints that reveal no data. */
    public static final Right OPEN = new Right(false, false, "nothing", exchange -> {});

    public static final Right LOGIN = inHandler("a login");

    public static Right onCluster(Operation operation) {
        return on(operation, "cluster", exchange -> Resource.CLUSTER);
    }

    /** On the path variable {@code topic}. */
    public static Right onTopic(Operation operation) {
        return on(operation, "topic", exchange -> Resource.topic(exchange.path("topic")));
    }

    /** On the path variable {@code group}. */
    public static Right onGroup(Operation operation) {
        return on(operation, "group", exchange -> Resource.group(exchange.path("group")));
    }

    /** The handler asks the {@link Caller}, because the resources are named in the body or the result is filtered. */
    public static Right inHandler(String description) {
        return new Right(true, false, description, exchange -> {});
    }

    private static Right on(Operation operation, String noun, Function<Exchange, Resource> resource) {
        return new Right(
                true,
                false,
                operation + " on the " + noun,
                exchange -> exchange.caller().require(operation, resource.apply(exchange)));
    }

    /** Also lets grants in. The check then applies to the issuer, and the handler must enforce {@link Caller#grant}. */
    public Right orGrant() {
        return new Right(needsLogin, true, description, check);
    }

    /**
     * As {@link #onTopic} with {@link #orGrant}, for READ or WRITE. A topic that the grant does not list is refused first,
     * so that a page cannot explore the rights of its issuer.
     */
    public static Right onGrantedTopic(Operation operation) {
        Right ofIssuer = onTopic(operation);
        Consumer<Exchange> listed = exchange -> exchange.caller().grant().ifPresent(grant -> {
            String topic = exchange.path("topic");
            if ((operation == Operation.READ ? grant.read(topic) : grant.write(topic)).isEmpty()) {
                throw exchange.caller()
                        .forbidden("The grant does not allow " + operation + " on the topic " + Problem.quoted(topic)
                                + ".");
            }
        });
        return new Right(true, true, ofIssuer.description, listed.andThen(ofIssuer.check));
    }

    public Right and(Right other) {
        return new Right(
                needsLogin || other.needsLogin,
                acceptsGrant && other.acceptsGrant,
                description + "; " + other.description,
                check.andThen(other.check));
    }
}
