/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

import static io.sluice.security.acl.Operation.ALTER;
import static io.sluice.security.acl.Operation.ALTER_CONFIGS;
import static io.sluice.security.acl.Operation.DELETE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.DESCRIBE_CONFIGS;
import static io.sluice.security.acl.Operation.READ;
import static io.sluice.security.acl.Operation.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.security.access.Access;
import io.sluice.security.audit.AuditLog;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Compares the index and the cache with a linear search that follows the documented rules. */
class AclIndexPropertyTest {
    private static final List<String> NAMES = List.of("*", "a", "ab", "abc", "b");
    private static final Principal ALICE = Principal.user("alice");

    @Provide
    Arbitrary<List<Acl>> acls() {
        Arbitrary<ResourcePattern> patterns = Combinators.combine(
                        Arbitraries.of(ResourceType.TOPIC, ResourceType.GROUP),
                        Arbitraries.of(NAMES),
                        Arbitraries.of(PatternType.class))
                .as(ResourcePattern::new);
        return Combinators.combine(
                        patterns,
                        Arbitraries.of(ALICE, Acl.EVERYONE, Principal.user("Alice"), new Principal("Group", "*")),
                        Arbitraries.of("*", "10.0.0.1", "10.0.0.0/8", "11.0.0.0/8"),
                        Arbitraries.of(Operation.class),
                        Arbitraries.of(Permission.class))
                .as(Acl::new)
                .list()
                .ofMaxSize(40);
    }

    @Property(tries = 100)
    void decisionsFollowEveryAdditionAndRemoval(
            @ForAll("acls") List<Acl> acls, @ForAll boolean allowIfNoAcl, @ForAll Random random) throws Exception {
        var index = new AtomicReference<>(AclIndex.EMPTY);
        var access = new Access(
                new Session(ALICE, InetAddress.getByAddress(new byte[] {10, 0, 0, 1}), "test"),
                new Authorizer(true, Set.of(), allowIfNoAcl, index::get),
                new AuditLog(new SimpleMeterRegistry(), InstantSource.system()));
        Set<Acl> model = new HashSet<>();
        for (Acl added : acls) {
            Acl removed = acls.get(random.nextInt(acls.size()));
            model.add(added);
            model.remove(removed);

            index.set(AclIndex.of(Stream.concat(index.get().all().stream(), Stream.of(added))
                    .filter(acl -> !AclFilter.of(removed).matches(acl))
                    .toList()));

            assertThat(index.get().all()).isEqualTo(model);
            for (String name : NAMES) {
                List<Operation> expected = operations(operation -> search(model, operation, name, allowIfNoAcl));
                assertThat(operations(operation -> access.allows(operation, Resource.topic(name))))
                        .as("%s with %s", name, model)
                        .isEqualTo(expected);
            }
        }
    }

    @Property(tries = 20)
    void aclsAndFiltersSurviveEncoding(@ForAll("acls") List<Acl> acls) {
        List<AclFilter> filters = Stream.concat(
                        Stream.of(AclFilter.ALL), acls.stream().map(AclFilter::of))
                .toList();

        var in = new ByteReader(ByteBuffer.wrap(new ByteWriter()
                .list(acls, (out, acl) -> acl.write(out))
                .list(filters, (out, filter) -> filter.write(out))
                .toBytes()));

        assertThat(in.list(Acl::read)).isEqualTo(acls);
        assertThat(in.list(AclFilter::read)).isEqualTo(filters);
    }

    private static List<Operation> operations(Predicate<Operation> allowed) {
        return Stream.of(Operation.values()).filter(allowed).toList();
    }

    private static boolean search(Set<Acl> acls, Operation operation, String topic, boolean allowIfNoAcl) {
        boolean anyAcl = false;
        boolean allowed = false;
        for (Acl acl : acls) {
            if (acl.pattern().type() != ResourceType.TOPIC || !acl.pattern().matches(topic)) {
                continue;
            }
            anyAcl = true;
            if (!Set.of(ALICE, Acl.EVERYONE).contains(acl.principal())
                    || acl.host().startsWith("11.")) {
                continue;
            }
            boolean named = acl.operation() == operation || acl.operation() == Operation.ALL;
            boolean implied =
                    (operation == DESCRIBE && Set.of(READ, WRITE, DELETE, ALTER).contains(acl.operation()))
                            || (operation == DESCRIBE_CONFIGS && acl.operation() == ALTER_CONFIGS);
            if (acl.permission() == Permission.ALLOW) {
                allowed |= named || implied;
            } else if (named) {
                return false;
            }
        }
        return allowed || (allowIfNoAcl && !anyAcl);
    }
}
