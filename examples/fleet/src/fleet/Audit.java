/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Compares the outputs of the fleet with what the trucks got acknowledged. Give it the whole log first, and then the
 * other outputs. A new check of one of these replaces the earlier one.
 *
 * <p>After a fault, a truck sends positions again, and the log may have one whose acknowledgement was lost. So the log
 * must have every acknowledged position, unchanged and in order, and the other outputs must follow from the log. In a
 * run without faults, the caller also requires that {@link #surplus} is 0.
 */
public final class Audit {
    private static final int EXAMPLES_MAX = 3;

    private final Traffic traffic;
    private final Received log = new Received();
    private final Map<String, RegionMinute> sums = new HashMap<>();
    private final Map<String, List<String>> examples = new TreeMap<>();
    private final Map<String, Long> counts = new HashMap<>();
    private long acknowledged;

    public Audit(long seed) {
        traffic = new Traffic(seed);
    }

    /** Takes the next record of the log. */
    public void addRecord(String key, Position position) {
        expect("log", key, traffic.position(Integer.parseInt(key), position.seq()), position);
        log.add(position);
        RegionMinute row = RegionMinute.of(position);
        sums.merge(row.key(), row, RegionMinute::plus);
    }

    /** Takes the lines of the trucks' {@code --report}. */
    public void checkLog(List<String> report) {
        for (String line : report) {
            String[] fields = line.split(" ", -1);
            long first = Long.parseLong(fields[1]);
            long count = Long.parseLong(fields[2]);
            acknowledged += count;
            Received.Truck truck = log.trucks().get(Integer.valueOf(fields[0]));
            if (count > 0 && (truck == null || truck.first != first || truck.next < first + count || truck.gaps > 0)) {
                problem("log", fields[0] + ": expected " + count + " from " + first + ", but has " + describe(truck));
            }
        }
    }

    /** The page must have followed the log from its start. */
    public void checkPage(Received page) {
        compare("page", log.trucks(), page.trucks(), Audit::describe);
    }

    /** Takes the latest row of each region and minute. */
    public void checkSums(Collection<RegionMinute> rows) {
        compare("sums", sums, rows.stream().collect(Collectors.toMap(RegionMinute::key, row -> row)), row -> row);
    }

    public void checkTable(Collection<Position> rows) {
        Map<Integer, Position> expected = new HashMap<>();
        log.trucks().forEach((number, truck) -> expected.put(number, truck.last));
        compare("table", expected, rows.stream().collect(Collectors.toMap(Position::truck, row -> row)), row -> row);
    }

    public long acknowledged() {
        return acknowledged;
    }

    /** How many more records the log has than were acknowledged. */
    public long surplus() {
        return log.positions() - acknowledged;
    }

    /** A line for each output that is wrong, with its first differences. */
    public List<String> problems() {
        return examples.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + counts.get(entry.getKey()) + " differences: " + entry.getValue())
                .toList();
    }

    private static String describe(Received.Truck truck) {
        return truck == null
                ? "nothing"
                : (truck.next - truck.first) + " from " + truck.first + " with " + truck.gaps + " gaps and the hash "
                        + truck.hash;
    }

    private <K, V> void compare(String output, Map<K, V> expected, Map<K, V> actual, Function<V, Object> view) {
        counts.remove(output);
        examples.remove(output);
        Set<K> keys = new HashSet<>(expected.keySet());
        keys.addAll(actual.keySet());
        keys.forEach(key -> expect(output, key, view.apply(expected.get(key)), view.apply(actual.get(key))));
    }

    private void expect(String output, Object key, Object expected, Object actual) {
        if (!Objects.equals(expected, actual)) {
            problem(output, key + ": expected " + expected + ", but has " + actual);
        }
    }

    private void problem(String output, String example) {
        if (counts.merge(output, 1L, Long::sum) <= EXAMPLES_MAX) {
            examples.computeIfAbsent(output, name -> new ArrayList<>()).add(example);
        }
    }
}
