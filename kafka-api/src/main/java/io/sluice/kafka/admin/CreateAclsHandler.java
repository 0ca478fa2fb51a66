/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.acl.Acl;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;

/** Creates the valid ACLs of a request in one step. They apply on this node before it answers. */
final class CreateAclsHandler implements ApiHandler<CreateAclsRequestData, CreateAclsResponseData> {
    private final Node node;

    CreateAclsHandler(HandlerServices services) {
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return 30;
    }

    @Override
    public CompletionStage<CreateAclsResponseData> handle(RequestContext context, CreateAclsRequestData request) {
        var response = new CreateAclsResponseData();
        if (!node.settings().security().authorizes()) {
            return completedFuture(
                    response.setResults(Collections.nCopies(request.creations().size(), result(AclErrors.DISABLED))));
        }
        List<Acl> acls = new ArrayList<>();
        var resultOfValid = new AclCreationResult();
        for (AclCreation creation : request.creations()) {
            try {
                acls.add(acl(creation));
                response.results().add(resultOfValid);
            } catch (IllegalArgumentException e) {
                response.results().add(result(new Outcome(ErrorCode.INVALID_REQUEST, e.getMessage())));
            }
        }
        if (acls.isEmpty()) {
            return completedFuture(response);
        }
        return node.controller().createAcls(acls).thenApply(outcome -> {
            acls.forEach(acl -> ChangeAudit.write(context, outcome.error(), acl.toString()));
            resultOfValid.setErrorCode(outcome.error().code()).setErrorMessage(outcome.message());
            return response;
        });
    }

    private static Acl acl(AclCreation creation) {
        return Acl.checked(
                creation.resourceType(),
                creation.resourceName(),
                creation.resourcePatternType(),
                creation.principal(),
                creation.host(),
                creation.operation(),
                creation.permissionType());
    }

    private static AclCreationResult result(Outcome outcome) {
        return new AclCreationResult().setErrorCode(outcome.error().code()).setErrorMessage(outcome.message());
    }
}
