/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.sluice.cluster.Node;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.security.Principal;
import io.sluice.cluster.security.UserText;
import io.sluice.cluster.security.acl.Acl;
import io.sluice.cluster.security.acl.Coded;
import io.sluice.cluster.security.acl.Operation;
import io.sluice.cluster.security.acl.PatternType;
import io.sluice.cluster.security.acl.Permission;
import io.sluice.cluster.security.acl.ResourcePattern;
import io.sluice.cluster.security.acl.ResourceType;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the valid ACLs of a request in one step. They apply on this node before it answers. */
final class CreateAclsHandler implements ApiHandler<CreateAclsRequestData, CreateAclsResponseData> {
    private static final Logger LOG = LoggerFactory.getLogger(CreateAclsHandler.class);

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
            if (outcome.error() == ErrorCode.NONE) {
                warnOfHostNames(acls);
            }
            resultOfValid.setErrorCode(outcome.error().code()).setErrorMessage(outcome.message());
            return response;
        });
    }

    private static void warnOfHostNames(List<Acl> acls) {
        List<Acl> named = acls.stream().filter(Acl::hasHostName).toList();
        if (!named.isEmpty()) {
            LOG.warn(
                    "stored ACLs that allow nothing, because host names are not resolved; use an IP address or a CIDR"
                            + " block: count={} first={}",
                    named.size(),
                    UserText.quoted(named.get(0).host()));
        }
    }

    private static Acl acl(AclCreation creation) {
        var pattern = new ResourcePattern(
                Coded.of(ResourceType.class, creation.resourceType()),
                creation.resourceName(),
                Coded.of(PatternType.class, creation.resourcePatternType()));
        Principal principal = Principal.parse(creation.principal())
                .orElseThrow(() -> new IllegalArgumentException("The principal needs a type, as in User:alice."));
        return new Acl(
                        pattern,
                        principal,
                        creation.host(),
                        Coded.of(Operation.class, creation.operation()),
                        Coded.of(Permission.class, creation.permissionType()))
                .checked();
    }

    private static AclCreationResult result(Outcome outcome) {
        return new AclCreationResult().setErrorCode(outcome.error().code()).setErrorMessage(outcome.message());
    }
}
