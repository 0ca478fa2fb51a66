/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.sluice.cluster.metadata.Controller.AclsDeleted;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclFilter;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;

/** Deletes the ACLs that match the filters of a request in one step, and lists them for each filter. */
final class DeleteAclsHandler implements ApiHandler<DeleteAclsRequestData, DeleteAclsResponseData> {
    private final Node node;

    DeleteAclsHandler(HandlerServices services) {
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return 31;
    }

    @Override
    public CompletionStage<DeleteAclsResponseData> handle(RequestContext context, DeleteAclsRequestData request) {
        List<AclFilter> filters =
                request.filters().stream().map(DeleteAclsHandler::filter).toList();
        if (!node.settings().security().authorizes()) {
            return completedFuture(new DeleteAclsResponseData()
                    .setFilterResults(Collections.nCopies(filters.size(), result(AclErrors.DISABLED))));
        }
        return node.controller().deleteAcls(filters).thenApply(deleted -> {
            audit(context, filters, deleted);
            return response(filters, deleted);
        });
    }

    /** After a timeout, only the filters are known. */
    private static void audit(RequestContext context, List<AclFilter> filters, AclsDeleted deleted) {
        ErrorCode error = deleted.outcome().error();
        Stream<?> changes = error == ErrorCode.NONE
                ? deleted.byFilter().stream().flatMap(List::stream).distinct()
                : filters.stream();
        changes.forEach(change -> ChangeAudit.write(context, error, change.toString()));
    }

    private static AclFilter filter(DeleteAclsFilter filter) {
        return new AclFilter(
                filter.resourceTypeFilter(),
                filter.resourceNameFilter(),
                filter.patternTypeFilter(),
                filter.principalFilter(),
                filter.hostFilter(),
                filter.operation(),
                filter.permissionType());
    }

    private static DeleteAclsResponseData response(List<AclFilter> filters, AclsDeleted deleted) {
        var response = new DeleteAclsResponseData();
        for (int i = 0; i < filters.size(); i++) {
            Outcome outcome = filters.get(i).isValid() ? deleted.outcome() : AclErrors.INVALID_FILTER;
            DeleteAclsFilterResult result = result(outcome);
            deleted.byFilter().get(i).forEach(acl -> result.matchingAcls().add(matching(acl)));
            response.filterResults().add(result);
        }
        return response;
    }

    private static DeleteAclsFilterResult result(Outcome outcome) {
        return new DeleteAclsFilterResult().setErrorCode(outcome.error().code()).setErrorMessage(outcome.message());
    }

    private static DeleteAclsMatchingAcl matching(Acl acl) {
        return new DeleteAclsMatchingAcl()
                .setErrorMessage(null)
                .setResourceType(acl.pattern().type().code())
                .setResourceName(acl.pattern().name())
                .setPatternType(acl.pattern().patternType().code())
                .setPrincipal(acl.principal().toString())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permission().code());
    }
}
