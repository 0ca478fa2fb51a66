/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.user;

import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.user.ScramCredential;
import io.sluice.security.user.Users;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;

/** Lists the mechanisms and iterations of users. Salts and keys are never returned. */
final class DescribeUserScramCredentialsHandler
        implements ApiHandler<DescribeUserScramCredentialsRequestData, DescribeUserScramCredentialsResponseData> {
    private final Node node;

    DescribeUserScramCredentialsHandler(Node node) {
        this.node = node;
    }

    @Override
    public short apiKey() {
        return 50;
    }

    @Override
    public CompletionStage<DescribeUserScramCredentialsResponseData> handle(
            RequestContext context, DescribeUserScramCredentialsRequestData request) {
        Users users = node.metadata().security().users();
        Map<String, Integer> mentions = new LinkedHashMap<>();
        if (request.users() == null || request.users().isEmpty()) {
            users.names().stream().sorted().forEach(user -> mentions.put(user, 1));
        } else {
            request.users().forEach(user -> mentions.merge(user.name(), 1, Integer::sum));
        }
        var response = new DescribeUserScramCredentialsResponseData();
        mentions.forEach((user, times) -> response.results().add(describe(user, times, users.credentials(user))));
        return CompletableFuture.completedFuture(response);
    }

    private static DescribeUserScramCredentialsResult describe(
            String user, int mentions, List<ScramCredential> credentials) {
        var result = new DescribeUserScramCredentialsResult().setUser(user);
        if (mentions > 1) {
            return result.setErrorCode(ErrorCode.DUPLICATE_RESOURCE.code())
                    .setErrorMessage("Cannot describe SCRAM credentials for the same user twice in a single request");
        } else if (credentials.isEmpty()) {
            return result.setErrorCode(ErrorCode.RESOURCE_NOT_FOUND.code())
                    .setErrorMessage("Attempt to describe a user credential that does not exist");
        }
        return result.setCredentialInfos(credentials.stream()
                .map(one -> new CredentialInfo()
                        .setMechanism(one.mechanism().code())
                        .setIterations(one.iterations()))
                .toList());
    }
}
