/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.ALTER_CONFIGS;
import static io.sluice.security.acl.Operation.DESCRIBE_CONFIGS;

import io.sluice.kafka.api.ConfigResourceType;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.queues.share.DeadLetterRights;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourceType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;

/** The guards of the APIs that read and change settings. */
final class ConfigGuards {
    private ConfigGuards() {}

    static Verdict<DescribeConfigsResponseData> describe(Check check, DescribeConfigsRequestData request) {
        return Verdict.each(
                request.resources(),
                item -> check.on(DESCRIBE_CONFIGS, resource(item.resourceType(), item.resourceName())),
                (item, denial) -> new DescribeConfigsResult()
                        .setResourceType(item.resourceType())
                        .setResourceName(item.resourceName())
                        .setErrorCode(denial.code())
                        .setErrorMessage(denial.message()),
                DescribeConfigsResponseData::results);
    }

    static Verdict<AlterConfigsResponseData> alter(Node node, Check check, AlterConfigsRequestData request) {
        return Verdict.each(
                request.resources(),
                item -> {
                    Map<String, String> values = new HashMap<>();
                    item.configs().forEach(config -> values.put(config.name(), config.value()));
                    return change(node, check, resource(item.resourceType(), item.resourceName()), values);
                },
                (item, denial) -> new AlterConfigsResponseData.AlterConfigsResourceResponse()
                        .setResourceType(item.resourceType())
                        .setResourceName(item.resourceName())
                        .setErrorCode(denial.code())
                        .setErrorMessage(denial.message()),
                AlterConfigsResponseData::responses);
    }

    static Verdict<IncrementalAlterConfigsResponseData> alterIncrementally(
            Node node, Check check, IncrementalAlterConfigsRequestData request) {
        return Verdict.each(
                request.resources(),
                item -> {
                    Map<String, String> values = new HashMap<>();
                    item.configs().forEach(config -> values.put(config.name(), config.value()));
                    return change(node, check, resource(item.resourceType(), item.resourceName()), values);
                },
                (item, denial) -> new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                        .setResourceType(item.resourceType())
                        .setResourceName(item.resourceName())
                        .setErrorCode(denial.code())
                        .setErrorMessage(denial.message()),
                IncrementalAlterConfigsResponseData::responses);
    }

    static Verdict<ListConfigResourcesResponseData> listResources(Check check, ListConfigResourcesRequestData request) {
        return Verdict.whole(
                check.cluster(DESCRIBE_CONFIGS), (response, denial) -> response.setErrorCode(denial.code()));
    }

    private static Optional<Denial> change(Node node, Check check, Resource resource, Map<String, String> values) {
        Optional<Denial> denial = check.on(ALTER_CONFIGS, resource);
        if (resource.type() == ResourceType.TOPIC
                && node.internalTopics().namesOwner(resource.name(), values.keySet())) {
            denial = denial.or(() -> check.cluster(ALTER_CONFIGS));
        }
        return denial.isPresent()
                        || resource.type() != ResourceType.GROUP
                        || DeadLetterRights.allow(check.access(), check.api(), values)
                ? denial
                : Optional.of(new Denial(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), DeadLetterRights.DENIAL));
    }

    private static Resource resource(byte type, String name) {
        return switch (type) {
            case ConfigResourceType.TOPIC -> Resource.topic(name);
            case ConfigResourceType.GROUP -> Resource.group(name);
            default -> Resource.CLUSTER;
        };
    }
}
