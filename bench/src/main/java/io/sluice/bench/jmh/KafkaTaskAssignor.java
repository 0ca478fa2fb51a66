/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.jmh;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Calls the sticky assignor of Apache Kafka 4.4 by reflection, because Kafka's server must not be on the class path of a module. */
final class KafkaTaskAssignor {
    private static final String API = "org.apache.kafka.coordinator.group.api.streams.assignor.";
    private static final String SERVER = "org.apache.kafka.coordinator.group.streams.assignor.";

    private final ClassLoader loader;
    private final Class<?> describer;
    private final Object topology;

    KafkaTaskAssignor(int partitions) throws IOException, ClassNotFoundException {
        File[] jars = new File("bench/target/kafka").listFiles((folder, name) -> name.endsWith(".jar"));
        if (jars == null) {
            throw new IOException("bench/target/kafka is missing. Run bench/setup.sh first.");
        }
        URL[] urls = new URL[jars.length];
        for (int i = 0; i < jars.length; i++) {
            urls[i] = jars[i].toURI().toURL();
        }
        loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
        describer = loader.loadClass(API + "TopologyDescriber");
        Map<String, Object> answers = Map.of(
                "subtopologies",
                TaskAssignorBenchmark.SUBTOPOLOGIES,
                "maxNumInputPartitions",
                partitions,
                "isStateful",
                true);
        topology = Proxy.newProxyInstance(
                loader, new Class<?>[] {describer}, (proxy, method, arguments) -> answers.get(method.getName()));
    }

    /** Builds the input, so that the returned call only assigns. Assignments are Kafka's objects, by member id. */
    Callable<Map<?, ?>> prepare(int count, Map<?, ?> previous) throws ReflectiveOperationException {
        Map<String, Object> members = new HashMap<>();
        for (int i = 0; i < count; i++) {
            Object tasks = previous.get("member-" + i);
            members.put(
                    "member-" + i,
                    create(
                            "MemberMetadataAndStateImpl",
                            Optional.empty(),
                            Optional.empty(),
                            TaskAssignorBenchmark.processOf(i),
                            Map.of(),
                            read(tasks, "activeTasks"),
                            read(tasks, "standbyTasks"),
                            Map.of(),
                            Map.of(),
                            Map.of()));
        }
        Object group = create(
                "GroupSpecImpl", members, create("AssignmentConfigsImpl", TaskAssignorBenchmark.STANDBYS, List.of()));
        Object assignor = create("StickyTaskAssignor");
        Method assign = assignor.getClass().getMethod("assign", loader.loadClass(API + "GroupSpec"), describer);
        return () -> read(assign.invoke(assignor, group, topology), "members");
    }

    private Object create(String name, Object... arguments) throws ReflectiveOperationException {
        return loader.loadClass(SERVER + name).getConstructors()[0].newInstance(arguments);
    }

    private static Map<?, ?> read(Object owner, String getter) throws ReflectiveOperationException {
        return owner == null
                ? Map.of()
                : (Map<?, ?>) owner.getClass().getMethod(getter).invoke(owner);
    }
}
