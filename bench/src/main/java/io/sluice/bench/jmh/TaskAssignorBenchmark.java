/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.jmh;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.assignor.TaskAssignor;
import io.sluice.actors.group.assignor.TaskAssignor.Member;
import io.sluice.actors.group.streams.TaskTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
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

/**
 * The time for one target assignment of a streams group with ten stateful subtopologies, one standby, and two members in each process. After {@code
 * bench/setup.sh}, the option {@code -p assignor=kafka} measures Apache Kafka's assignor.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 400, timeUnit = TimeUnit.MILLISECONDS)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms512m", "-Xmx512m", "-XX:+AlwaysPreTouch"})
public class TaskAssignorBenchmark {
    static final List<String> SUBTOPOLOGIES =
            IntStream.range(0, 10).mapToObj(String::valueOf).toList();
    static final int STANDBYS = 1;
    private static final int THREADS = 2;

    @Param("sluice")
    public String assignor;

    /** A whole process joins or leaves. */
    @Param({"fresh", "join", "leave"})
    public String change;

    /** The tasks, and the members after the change. */
    @Param({"1000/20", "10000/20", "10000/200"})
    public String size;

    private Callable<?> assignment;

    /** Each assignor starts from its own result for the members before the change. */
    @Setup
    public void prepare() throws Exception {
        String[] numbers = size.split("/", 2);
        int partitions = Integer.parseInt(numbers[0]) / SUBTOPOLOGIES.size();
        int after = Integer.parseInt(numbers[1]);
        int before = switch (change) {
            case "fresh" -> 0;
            case "join" -> after - THREADS;
            case "leave" -> after + THREADS;
            default -> throw new IllegalArgumentException("The change must be fresh, join or leave");
        };
        assignment = switch (assignor) {
            case "sluice" ->
                sluice(partitions, after, sluice(partitions, before, List.of()).call());
            case "kafka" -> {
                KafkaTaskAssignor kafka = new KafkaTaskAssignor(partitions);
                yield kafka.prepare(
                        after,
                        before == 0 ? Map.of() : kafka.prepare(before, Map.of()).call());
            }
            default -> throw new IllegalArgumentException("The assignor must be sluice or kafka");
        };
    }

    @Benchmark
    public Object assign() throws Exception {
        return assignment.call();
    }

    static String processOf(int member) {
        return "process-" + member / THREADS;
    }

    private static Callable<List<PartitionSet>> sluice(int partitions, int count, List<PartitionSet> previous) {
        List<Topic> topics = new ArrayList<>();
        for (String id : SUBTOPOLOGIES) {
            topics.add(new Topic(TaskTopics.active(id), id, partitions));
            topics.add(new Topic(TaskTopics.standby(id), id, partitions));
        }
        List<Member> members = IntStream.range(0, count)
                .mapToObj(i -> new Member(
                        "member-" + i, processOf(i), i < previous.size() ? previous.get(i) : PartitionSet.EMPTY))
                .toList();
        return () -> TaskAssignor.assign(topics, STANDBYS, members);
    }
}
