/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.node.Node;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclFilter;
import io.sluice.security.acl.ResourcePattern;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData.AclDescription;
import org.apache.kafka.common.message.DescribeAclsResponseData.DescribeAclsResource;

/** Lists the ACLs that match a filter, grouped by resource. */
final class DescribeAclsHandler implements ApiHandler<DescribeAclsRequestData, DescribeAclsResponseData> {
    private final Node node;

    DescribeAclsHandler(HandlerServices services) {
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return 29;
    }

    @Override
    public CompletionStage<DescribeAclsResponseData> handle(RequestContext context, DescribeAclsRequestData request) {
        if (!node.settings().security().authorizes()) {
            return completedFuture(refused(AclErrors.DISABLED));
        }
        var filter = new AclFilter(
                request.resourceTypeFilter(),
                request.resourceNameFilter(),
                request.patternTypeFilter(),
                request.principalFilter(),
                request.hostFilter(),
                request.operation(),
                request.permissionType());
        return completedFuture(filter.isValid() ? matching(filter) : refused(AclErrors.INVALID_FILTER));
    }

    private DescribeAclsResponseData matching(AclFilter filter) {
        Map<ResourcePattern, DescribeAclsResource> resources = new LinkedHashMap<>();
        for (Acl acl : node.metadata().security().acls().all()) {
            if (filter.matches(acl)) {
                resources
                        .computeIfAbsent(acl.pattern(), DescribeAclsHandler::resource)
                        .acls()
                        .add(description(acl));
            }
        }
        return new DescribeAclsResponseData().setResources(List.copyOf(resources.values()));
    }

    private static DescribeAclsResource resource(ResourcePattern pattern) {
        return new DescribeAclsResource()
                .setResourceType(pattern.type().code())
                .setResourceName(pattern.name())
                .setPatternType(pattern.patternType().code());
    }

    private static AclDescription description(Acl acl) {
        return new AclDescription()
                .setPrincipal(acl.principal().toString())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permission().code());
    }

    private static DescribeAclsResponseData refused(Outcome outcome) {
        return new DescribeAclsResponseData()
                .setErrorCode(outcome.error().code())
                .setErrorMessage(outcome.message());
    }
}
