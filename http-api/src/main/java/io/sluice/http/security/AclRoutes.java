/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.security;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.forward.Reports;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.ListQuery;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpServices;
import io.sluice.log.ErrorCode;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclFilter;
import io.sluice.security.acl.Coded;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourceType;
import io.sluice.security.audit.RecentDenials.Denial;
import io.sluice.security.identity.Session;
import io.sluice.settings.SecuritySettings;
import io.sluice.settings.value.AddressBlock;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code /v1/acls}, and the answer to why a user was denied. */
public record AclRoutes(HttpServices http) implements Routes {
    private static final String ALL = "/v1/acls";
    private static final String DENIALS = "/v1/denials";
    private static final int ADDED_MAX = 1_000;
    private static final int RELATED_MAX = 100;

    private static final Comparator<Acl> IN_ORDER = Comparator.<Acl, String>comparing(
                    acl -> acl.principal().name())
            .thenComparing(acl -> acl.pattern().type())
            .thenComparing(acl -> acl.pattern().name())
            .thenComparing(Acl::operation);

    /** A node's part, which nodes send to each other as JSON. */
    record Denials(List<Denial> denials) {}

    @Override
    public List<Endpoint> endpoints() {
        Right describe = Right.onCluster(Operation.DESCRIBE);
        Right alter = new SecurityChanges(http.node()).right(Operation.ALTER);
        return List.of(
                Endpoint.of(HttpMethods.GET, ALL, describe, inBackground(this::list))
                        .with("search", "offset", "limit"),
                Endpoint.of(
                        HttpMethods.POST,
                        ALL,
                        alter,
                        exchange -> http.bodies().whole(exchange, body -> add(exchange, body))),
                Endpoint.of(HttpMethods.DELETE, ALL, alter, this::delete).with(AclJson.NAMES.toArray(String[]::new)),
                Endpoint.of(
                                HttpMethods.GET,
                                ALL + "/check",
                                Right.onCluster(Operation.ALTER),
                                inBackground(this::check))
                        .with("principal", "operation", "resourceType", "name", "host"),
                Endpoint.of(HttpMethods.GET, DENIALS, Right.onCluster(Operation.ALTER), this::denials)
                        .with("search", "offset", "limit"));
    }

    private Endpoint.Handler inBackground(Function<Exchange, Object> answer) {
        return exchange -> CompletableFuture.supplyAsync(
                () -> Answers.json(answer.apply(exchange)), exchange.caller().timed(http.blocking()));
    }

    private Stream<Acl> acls() {
        return http.node().security().image().acls().all().stream();
    }

    private Map<String, Object> list(Exchange exchange) {
        ListQuery query = ListQuery.of(exchange);
        List<Acl> found = acls().filter(acl ->
                        query.finds(acl.principal().toString(), acl.pattern().name()))
                .sorted(IN_ORDER)
                .toList();
        Map<String, Object> page = query.page("acls", found, AclJson::describe);
        page.put("enforced", http.node().settings().security().authorizes());
        return page;
    }

    private CompletionStage<HttpResponse> add(Exchange exchange, ByteString bytes) {
        JsonNode given = JsonBody.parse(exchange, bytes, "acls").node("acls");
        if (!given.isArray() || given.isEmpty() || given.size() > ADDED_MAX) {
            throw JsonBody.bad("The member acls of the body must be an array of 1 to " + ADDED_MAX + " ACLs.");
        }
        List<Acl> acls =
                given.valueStream().map(one -> AclJson.of(one).newAcl()).toList();
        requireAuthorizer();
        return http.node()
                .controller()
                .createAcls(acls)
                .thenApply(outcome -> SecurityChanges.done(exchange.caller(), outcome, acls));
    }

    private CompletionStage<HttpResponse> delete(Exchange exchange) {
        Acl acl = AclJson.of(exchange).acl();
        requireAuthorizer();
        return http.node().controller().deleteAcls(List.of(AclFilter.of(acl))).thenApply(deleted -> {
            if (deleted.outcome().error() == ErrorCode.NONE
                    && deleted.byFilter().get(0).isEmpty()) {
                throw Problem.of(ProblemKind.NOTHING_HERE, "There is no such ACL.")
                        .asException();
            }
            return SecurityChanges.done(exchange.caller(), deleted.outcome(), List.of(acl));
        });
    }

    private void requireAuthorizer() {
        if (!http.node().settings().security().authorizes()) {
            throw Problem.of(
                            ProblemKind.NO_SECURITY,
                            "No authorizer is configured. Set authorizer.class.name on all nodes to use ACLs.")
                    .asException();
        }
    }

    /** Asks the same code as a real request of that principal would. */
    private Map<String, Object> check(Exchange exchange) {
        AclJson asked = AclJson.of(exchange);
        Principal principal = asked.principal();
        Operation operation = asked.operation();
        Resource named = asked.resource();
        if (operation == Operation.ALL) {
            throw asked.wrong("Ask for one operation, not for ALL.");
        }
        InetAddress host = exchange.query("host")
                .map(text -> AddressBlock.address(text)
                        .orElseThrow(
                                () -> asked.wrong("The host must be an IP address, not " + Problem.quoted(text) + ".")))
                .orElse(null);
        Access access = http.node().security().access(new Session(principal, host, SecuritySettings.HTTP));
        boolean clusterSuffices =
                named.type() == ResourceType.TOPIC && (operation == Operation.CREATE || operation == Operation.DELETE);
        Resource resource = clusterSuffices ? access.orCluster(operation, named) : named;
        AclFilter onResource = new AclFilter(
                resource.type().code(), resource.name(), AclFilter.MATCH, null, null, Coded.ANY, Coded.ANY);
        List<Acl> related = acls().filter(acl -> onResource.matches(acl)
                        && (acl.principal().equals(principal) || acl.principal().equals(Acl.EVERYONE)))
                .sorted(IN_ORDER)
                .toList();
        Map<String, Object> answer = new ListQuery("", 0, RELATED_MAX).page("acls", related, AclJson::describe);
        answer.put("allowed", access.allows(operation, resource));
        answer.put("reason", access.explain(operation, resource));
        return answer;
    }

    private CompletionStage<HttpResponse> denials(Exchange exchange) {
        CompletionStage<Denials> own = CompletableFuture.completedFuture(
                new Denials(http.node().security().audit().denials().all()));
        if (Reports.isAsked(exchange)) {
            return own.thenApply(Answers::json);
        }
        ListQuery query = ListQuery.of(exchange);
        return new Reports(http.node(), http.others(), http.blocking())
                .collect(DENIALS, Denials.class, () -> own)
                .thenApply(all -> {
                    List<Denial> found = all.parts().stream()
                            .flatMap(part -> part.denials().stream())
                            .filter(denial -> query.finds(denial.principal(), denial.name()))
                            .sorted(Comparator.comparingLong(Denial::time).reversed())
                            .toList();
                    Map<String, Object> page = query.page("denials", found, denial -> denial);
                    page.put("missing", all.missing());
                    return Answers.json(page);
                });
    }
}
