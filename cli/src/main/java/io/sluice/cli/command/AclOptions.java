/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that describe ACLs. {@code --producer} and {@code --consumer} stand for the same ACLs as in {@code kafka-acls}. */
final class AclOptions {
    @Parameters(paramLabel = "USER", description = "A user name, a principal such as User:alice, or '*' for everybody.")
    private String user;

    @Option(names = "--topic", paramLabel = "NAME", description = "A topic, or '*' for all; can be repeated.")
    private List<String> topics = List.of();

    @Option(names = "--group", paramLabel = "NAME", description = "A group, or '*' for all; can be repeated.")
    private List<String> groups = List.of();

    @Option(
            names = "--transactional-id",
            paramLabel = "NAME",
            description = "A transactional id, or '*' for all; can be repeated.")
    private List<String> transactionalIds = List.of();

    @Option(names = "--cluster", description = "The cluster itself.")
    private boolean cluster;

    @Option(names = "--prefixed", description = "The names are prefixes.")
    private boolean prefixed;

    @Option(
            names = "--producer",
            description = "Write, describe and create the topics; write and describe the transactional ids.")
    private boolean producer;

    @Option(names = "--consumer", description = "Read and describe the topics; read the groups.")
    private boolean consumer;

    @Option(
            names = "--operation",
            paramLabel = "NAME",
            split = ",",
            description =
                    "read, write, create, delete, alter, describe, describe-configs, alter-configs, idempotent-write, cluster-action or all.")
    private List<String> operations = List.of();

    @Option(names = "--deny", description = "Deny the operations instead of allowing them.")
    private boolean deny;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            defaultValue = "*",
            description = "The client's IP address or CIDR block (default: any).")
    private String host;

    static String principal(String user) {
        // The node refuses such a principal of another type, which would pass as the name of a user.
        return user.matches("(?is)(user|group):.*") ? user : "User:" + user;
    }

    List<AclBinding> bindings() {
        if ((producer || consumer) && topics.isEmpty()) {
            throw CommandFailure.usage("--producer and --consumer need a --topic");
        }
        PatternType pattern = prefixed ? PatternType.PREFIXED : PatternType.LITERAL;
        List<ResourcePattern> resources = new ArrayList<>();
        topics.forEach(name -> resources.add(new ResourcePattern(ResourceType.TOPIC, name, pattern)));
        groups.forEach(name -> resources.add(new ResourcePattern(ResourceType.GROUP, name, pattern)));
        transactionalIds.forEach(
                name -> resources.add(new ResourcePattern(ResourceType.TRANSACTIONAL_ID, name, pattern)));
        if (cluster) {
            resources.add(new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL));
        }
        if (resources.isEmpty()) {
            throw CommandFailure.usage("name a resource with --topic, --group, --transactional-id or --cluster");
        }
        AclPermissionType permission = deny ? AclPermissionType.DENY : AclPermissionType.ALLOW;
        return resources.stream()
                .distinct()
                .flatMap(resource -> operationsOn(resource).stream()
                        .map(operation -> new AclBinding(
                                resource, new AccessControlEntry(principal(user), host, operation, permission))))
                .toList();
    }

    private Set<AclOperation> operationsOn(ResourcePattern resource) {
        ResourceType type = resource.resourceType();
        Set<AclOperation> all = EnumSet.noneOf(AclOperation.class);
        operations.forEach(name -> all.add(operation(name)));
        if (producer && type == ResourceType.TOPIC) {
            all.addAll(List.of(AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE));
        } else if (producer && type == ResourceType.TRANSACTIONAL_ID) {
            all.addAll(List.of(AclOperation.WRITE, AclOperation.DESCRIBE));
        }
        if (consumer && type == ResourceType.TOPIC) {
            all.addAll(List.of(AclOperation.READ, AclOperation.DESCRIBE));
        } else if (consumer && type == ResourceType.GROUP) {
            all.add(AclOperation.READ);
        }
        if (all.isEmpty()) {
            throw CommandFailure.usage("no operation for " + AclCommand.word(type) + " " + resource.name()
                    + ": add --operation, --producer or --consumer");
        }
        return all;
    }

    /** Also accepts the spelling of {@code kafka-acls}, such as DescribeConfigs. */
    private static AclOperation operation(String name) {
        return EnumSet.complementOf(EnumSet.of(AclOperation.UNKNOWN, AclOperation.ANY)).stream()
                .filter(operation -> operation.name().replace("_", "").equalsIgnoreCase(name.replaceAll("[-_]", "")))
                .findFirst()
                .orElseThrow(() ->
                        CommandFailure.usage("--operation: \"" + name + "\" is not an operation; --help lists them"));
    }
}
