/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.jmh;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclIndex;
import io.sluice.security.acl.Authorizer;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourcePattern;
import io.sluice.security.audit.AuditLog;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** The time for one authorization check, with and without a connection's cache. A tenth of the ACLs have prefixes. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class AclBenchmark {
    private static final int USERS = 100;

    @Param({"100", "10000"})
    public int acls;

    private Authorizer authorizer;
    private Access access;
    private byte[][] names;
    private int next;

    @Setup
    public void build() {
        List<Acl> all = new ArrayList<>();
        names = new byte[acls][];
        for (int i = 0; i < acls; i++) {
            String prefix = "team-" + i + ".";
            String name = prefix + "orders";
            names[i] = name.getBytes(StandardCharsets.UTF_8);
            ResourcePattern pattern = i % 10 == 0
                    ? ResourcePattern.prefixed(Resource.topic(prefix))
                    : ResourcePattern.literal(Resource.topic(name));
            all.add(new Acl(
                    pattern, Principal.user("user-" + i % USERS), Acl.WILDCARD, Operation.WRITE, Permission.ALLOW));
        }
        AclIndex index = AclIndex.of(all);
        authorizer = new Authorizer(true, Set.of(), false, () -> index);
        var session = new Session(Principal.user("user-0"), InetAddress.getLoopbackAddress(), "PLAINTEXT");
        access = new Access(session, authorizer, new AuditLog(new SimpleMeterRegistry(), InstantSource.system()));
    }

    /** The same topic each time, as for a producer. */
    @Benchmark
    public boolean cached() {
        return access.allows(Operation.WRITE, topic(0));
    }

    /** The user's topics in turn, each looked up in the index. */
    @Benchmark
    public boolean uncached() {
        next = (next + USERS) % acls;
        return authorizer.rights(access.session(), topic(next)).allows(Operation.WRITE);
    }

    /** Each request has a new string, whose hash is not yet known. */
    private Resource topic(int index) {
        return Resource.topic(new String(names[index], StandardCharsets.UTF_8));
    }
}
