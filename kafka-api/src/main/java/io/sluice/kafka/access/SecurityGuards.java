/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.ALTER;
import static io.sluice.security.acl.Operation.ALTER_CONFIGS;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.DESCRIBE_CONFIGS;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;

/** The guards of the APIs that manage ACLs, quotas and users. */
final class SecurityGuards {
    private SecurityGuards() {}

    static Verdict<DescribeAclsResponseData> describeAcls(Check check, DescribeAclsRequestData request) {
        return Verdict.whole(
                check.cluster(DESCRIBE),
                (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
    }

    static Verdict<CreateAclsResponseData> createAcls(Check check, CreateAclsRequestData request) {
        return Verdict.whole(check.cluster(ALTER), (response, denial) -> {
            var result = new AclCreationResult().setErrorCode(denial.code()).setErrorMessage(denial.message());
            response.setResults(Collections.nCopies(request.creations().size(), result));
        });
    }

    static Verdict<DeleteAclsResponseData> deleteAcls(Check check, DeleteAclsRequestData request) {
        return Verdict.whole(check.cluster(ALTER), (response, denial) -> {
            var result =
                    new DeleteAclsFilterResult().setErrorCode(denial.code()).setErrorMessage(denial.message());
            response.setFilterResults(Collections.nCopies(request.filters().size(), result));
        });
    }

    static Verdict<DescribeClientQuotasResponseData> describeQuotas(
            Check check, DescribeClientQuotasRequestData request) {
        return Verdict.whole(
                check.cluster(DESCRIBE_CONFIGS),
                (response, denial) -> response.setErrorCode(denial.code())
                        .setErrorMessage(denial.message())
                        .setEntries(null));
    }

    static Verdict<AlterClientQuotasResponseData> alterQuotas(Check check, AlterClientQuotasRequestData request) {
        return Verdict.whole(check.cluster(ALTER_CONFIGS), (response, denial) -> {
            for (var entry : request.entries()) {
                List<EntityData> entity = entry.entity().stream()
                        .map(part -> new EntityData()
                                .setEntityType(part.entityType())
                                .setEntityName(part.entityName()))
                        .toList();
                response.entries()
                        .add(new EntryData()
                                .setEntity(entity)
                                .setErrorCode(denial.code())
                                .setErrorMessage(denial.message()));
            }
        });
    }

    static Verdict<DescribeUserScramCredentialsResponseData> describeUsers(
            Check check, DescribeUserScramCredentialsRequestData request) {
        return Verdict.whole(
                check.cluster(DESCRIBE),
                (response, denial) -> response.setErrorCode(denial.code()).setErrorMessage(denial.message()));
    }

    static Verdict<AlterUserScramCredentialsResponseData> alterUsers(
            Check check, AlterUserScramCredentialsRequestData request) {
        return Verdict.whole(check.cluster(ALTER), (response, denial) -> {
            Set<String> users = new LinkedHashSet<>();
            request.deletions().forEach(deletion -> users.add(deletion.name()));
            request.upsertions().forEach(upsertion -> users.add(upsertion.name()));
            for (String user : users) {
                response.results()
                        .add(new AlterUserScramCredentialsResult()
                                .setUser(user)
                                .setErrorCode(denial.code())
                                .setErrorMessage(denial.message()));
            }
        });
    }
}
