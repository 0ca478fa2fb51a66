/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice security acl ...}. */
@Command(name = "acl", description = "List, add and remove ACLs.")
public final class AclCommand {
    private static final Comparator<AclBinding> ORDER = Comparator.<AclBinding, String>comparing(
                    acl -> acl.entry().principal())
            .thenComparing(acl -> acl.pattern().resourceType())
            .thenComparing(acl -> acl.pattern().name())
            .thenComparing(acl -> acl.entry().operation());

    @Command(
            description =
                    "List the ACLs, or those that apply to a user or a resource, including wildcards and prefixes.")
    void list(
            @Mixin Connection connection,
            @Mixin Output output,
            @Parameters(paramLabel = "USER", arity = "0..1") String user,
            @Option(names = "--topic", paramLabel = "NAME", description = "Only the ACLs that apply to this topic.")
                    String topic,
            @Option(names = "--group", paramLabel = "NAME", description = "Only the ACLs that apply to this group.")
                    String group)
            throws Exception {
        List<ResourcePatternFilter> resources = new ArrayList<>();
        if (topic != null) {
            resources.add(new ResourcePatternFilter(ResourceType.TOPIC, topic, PatternType.MATCH));
        }
        if (group != null) {
            resources.add(new ResourcePatternFilter(ResourceType.GROUP, group, PatternType.MATCH));
        }
        try (Admin admin = connection.admin()) {
            List<AclBinding> matching = connection
                    .await(admin.describeAcls(AclBindingFilter.ANY).values())
                    .stream()
                    .filter(acl -> user == null
                            || List.of(AclOptions.principal(user), "User:*")
                                    .contains(acl.entry().principal()))
                    .filter(acl ->
                            resources.isEmpty() || resources.stream().anyMatch(filter -> filter.matches(acl.pattern())))
                    .toList();
            print(output, matching);
        }
    }

    @Command(description = "Add ACLs, and show them.")
    void add(@Mixin Connection connection, @Mixin Output output, @Mixin AclOptions options) throws Exception {
        List<AclBinding> acls = options.bindings();
        try (Admin admin = connection.admin()) {
            connection.await(admin.createAcls(acls).all());
        }
        print(output, acls);
    }

    @Command(
            description =
                    "Remove the ACLs that add creates with the same options, and show them. Exit code 1 if there are none.")
    void remove(@Mixin Connection connection, @Mixin Output output, @Mixin AclOptions options) throws Exception {
        List<AclBindingFilter> filters =
                options.bindings().stream().map(AclBinding::toFilter).toList();
        try (Admin admin = connection.admin()) {
            Collection<AclBinding> removed =
                    connection.await(admin.deleteAcls(filters).all());
            if (removed.isEmpty()) {
                throw CommandFailure.failed(
                        "no ACL matches, so nothing was removed; sluice security acl list shows all ACLs");
            }
            print(output, removed);
        }
    }

    private static void print(Output output, Collection<AclBinding> acls) {
        output.print(acls.stream().sorted(ORDER).map(AclCommand::fields).toList(), table(acls), "no ACLs");
    }

    /** One row for each ACL, by principal. */
    public static Table table(Collection<AclBinding> acls) {
        Table table = new Table("PRINCIPAL", "PERMISSION", "OPERATION", "RESOURCE", "NAME", "PATTERN", "HOST");
        acls.stream()
                .sorted(ORDER)
                .forEach(acl -> table.row(fields(acl).values().toArray()));
        return table;
    }

    private static Map<String, Object> fields(AclBinding acl) {
        return TopicsCommand.ordered(
                "principal",
                acl.entry().principal(),
                "permission",
                word(acl.entry().permissionType()),
                "operation",
                word(acl.entry().operation()),
                "resource",
                word(acl.pattern().resourceType()),
                "name",
                acl.pattern().name(),
                "pattern",
                word(acl.pattern().patternType()),
                "host",
                acl.entry().host());
    }

    /** As it is typed: {@code describe-configs}. */
    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
