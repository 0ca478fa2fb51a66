/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.cluster.config.ConfigResolver;
import io.sluice.cluster.metadata.LossReport;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.ConfigResourceType;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.notice.DamagedRanges;
import io.sluice.node.notice.Notice;
import io.sluice.node.notice.Notices;
import io.sluice.node.retention.DefaultRetention;
import io.sluice.node.retention.Holdup;
import io.sluice.security.access.Access;
import io.sluice.settings.ConfigSource;
import io.sluice.settings.ConfigType;
import io.sluice.settings.ResolvedConfig;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;

/**
 * Tells every key of a topic, a broker or a group: its value, where that comes from, and what else was set. Loggers and
 * client metrics are not configured through the protocol here, so they have no keys.
 */
final class DescribeConfigsHandler implements ApiHandler<DescribeConfigsRequestData, DescribeConfigsResponseData> {
    /** Not settings but facts, which a node tells with its settings: the warning of open ports, and where clients reach its HTTP. */
    static final String EXPOSURE = "sluice.security.exposure";

    static final String HTTP_URL = "sluice.http.url";
    static final String DISK_FULL = "sluice.disk.full";

    private final Node node;
    private final ConfigResolver resolver;

    DescribeConfigsHandler(HandlerServices services) {
        this.node = services.node();
        this.resolver = new ConfigResolver(node.settings());
    }

    @Override
    public short apiKey() {
        return 32;
    }

    @Override
    public CompletionStage<DescribeConfigsResponseData> handle(
            RequestContext context, DescribeConfigsRequestData request) {
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        for (DescribeConfigsResource resource : request.resources()) {
            response.results().add(describe(resource, request, context.access()));
        }
        return CompletableFuture.completedFuture(response);
    }

    private DescribeConfigsResult describe(
            DescribeConfigsResource resource, DescribeConfigsRequestData request, Access access) {
        MetadataImage image = node.metadata();
        String name = resource.resourceName();
        return switch (resource.resourceType()) {
            case ConfigResourceType.TOPIC -> topic(image, resource, request);
            case ConfigResourceType.BROKER -> broker(image, resource, request, access);
            case ConfigResourceType.GROUP ->
                name.isEmpty()
                        ? refused(resource, ErrorCode.INVALID_REQUEST, "A group's name must not be empty")
                        : told(resource, request, resolver.group(image, name));
            case ConfigResourceType.BROKER_LOGGER ->
                name.equals(Integer.toString(node.id()))
                        ? told(resource, request, List.of())
                        : refused(resource, ErrorCode.INVALID_REQUEST, wrongBroker(name));
            case ConfigResourceType.CLIENT_METRICS ->
                name.isEmpty()
                        ? refused(resource, ErrorCode.INVALID_REQUEST, "A subscription's name must not be empty")
                        : told(resource, request, List.of());
            default ->
                refused(resource, ErrorCode.INVALID_REQUEST, "Unknown resource type: " + resource.resourceType());
        };
    }

    private DescribeConfigsResult topic(
            MetadataImage image, DescribeConfigsResource resource, DescribeConfigsRequestData request) {
        String name = resource.resourceName();
        Optional<String> problem = TopicNames.violation(name);
        if (problem.isPresent()) {
            return refused(resource, ErrorCode.INVALID_TOPIC_EXCEPTION, problem.get());
        }
        Optional<TopicInfo> topic = image.topic(name);
        return topic.isEmpty()
                ? refused(resource, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "Topic " + name + " does not exist")
                : told(
                        resource,
                        request,
                        resolver.topic(image, topic.get().configs(), topic.get().assignedReplicas()));
    }

    private DescribeConfigsResult broker(
            MetadataImage image, DescribeConfigsResource resource, DescribeConfigsRequestData request, Access access) {
        String name = resource.resourceName();
        if (name.isEmpty()) {
            return told(resource, request, resolver.brokerDefaults(image));
        }
        return name.equals(Integer.toString(node.id()))
                ? withFacts(resource, told(resource, request, resolver.broker(image)), access)
                : refused(resource, ErrorCode.INVALID_REQUEST, wrongBroker(name));
    }

    private DescribeConfigsResult withFacts(
            DescribeConfigsResource resource, DescribeConfigsResult result, Access access) {
        addFact(resource, result, EXPOSURE, node.exposure().message());
        node.httpAddress().ifPresent(address -> addFact(resource, result, HTTP_URL, url(address)));
        addFact(resource, result, DISK_FULL, node.hasFullDisk(node.id()) ? "true" : "");
        addFact(
                resource,
                result,
                LossReport.KEY,
                LossReport.text(node.metadata().possibleLosses()));
        node.findService(DefaultRetention.class)
                .ifPresent(retention -> addFact(resource, result, Holdup.KEY, Holdup.text(retention.holdups(access))));
        addFact(resource, result, Notice.KEY, Notice.text(Notices.of(node, access)));
        node.findService(DamagedRanges.class)
                .map(DamagedRanges::damagedRanges)
                .filter(ranges -> ranges > 0)
                .ifPresent(ranges -> addFact(resource, result, DamagedRanges.KEY, ranges.toString()));
        return result;
    }

    private String url(InetSocketAddress address) {
        String host = address.getHostString();
        return (node.settings().security().https() ? "https://" : "http://")
                + (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    private static void addFact(
            DescribeConfigsResource resource, DescribeConfigsResult result, String key, String value) {
        if (!value.isEmpty() && isAskedFor(resource, key)) {
            result.configs()
                    .add(new DescribeConfigsResourceResult()
                            .setName(key)
                            .setValue(value)
                            .setReadOnly(true)
                            .setConfigSource(ConfigSource.DEFAULT.code())
                            .setConfigType(ConfigType.STRING.code())
                            .setDocumentation(null));
        }
    }

    private static boolean isAskedFor(DescribeConfigsResource resource, String key) {
        List<String> keys = resource.configurationKeys();
        return keys == null || keys.isEmpty() || keys.contains(key);
    }

    private String wrongBroker(String name) {
        return "This is broker " + node.id() + ": ask broker '" + name + "' for its own settings";
    }

    private static DescribeConfigsResult told(
            DescribeConfigsResource resource, DescribeConfigsRequestData request, List<ResolvedConfig> configs) {
        DescribeConfigsResult result = new DescribeConfigsResult()
                .setResourceType(resource.resourceType())
                .setResourceName(resource.resourceName())
                .setErrorMessage(null);
        for (ResolvedConfig config : configs) {
            if (isAskedFor(resource, config.key().name())) {
                result.configs()
                        .add(ConfigEntries.described(
                                config, request.includeSynonyms(), request.includeDocumentation()));
            }
        }
        return result;
    }

    private static DescribeConfigsResult refused(DescribeConfigsResource resource, ErrorCode error, String message) {
        return new DescribeConfigsResult()
                .setResourceType(resource.resourceType())
                .setResourceName(resource.resourceName())
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
