/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import io.sluice.cluster.metadata.DefaultReplicas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides which settings a copy gets. It gets the effective values of its source, because the brokers of the two clusters have different defaults. */
record TopicSettings(Topic source, Topic copy) {
    /** A copy that validates would refuse old records, and those whose schemas are not here yet. */
    private static final String VALIDATION = "confluent\\.(key|value)\\..*|sluice\\.schema\\.validation\\..*";

    /** The settings that MirrorMaker must not copy: it knows neither the replicas, nor the store, nor what Sluice lacks. */
    static final String HIDDEN_FROM_CONNECTOR =
            ".*\\.throttled\\.replicas,remote\\..*,local\\.retention\\..*,unclean\\..*,"
                    + "min\\.insync\\.replicas,message\\.timestamp\\..*,message\\.format\\.version,message\\.downconversion\\.enable,"
                    + VALIDATION;

    private static final String SCHEMAS_OWNER = "sluice.schemas.owner";
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String BEFORE_MAX = "message.timestamp.before.max.ms";
    private static final String AFTER_MAX = "message.timestamp.after.max.ms";

    /** Before Kafka 3.6, this was both of the above. */
    private static final String DIFFERENCE_MAX = "message.timestamp.difference.max.ms";

    /** Kafka 3 allowed smaller segments. */
    private static final long SEGMENT_BYTES_MIN = 1 << 20;

    /** Sluice knows these, but has no such feature. */
    private static final Pattern UNSUPPORTED = Pattern.compile("unclean\\..*");

    /** Each cluster has its own store, or none. */
    private static final String TIERING = "remote\\..*|local\\.retention\\..*";

    /** With the source's values, the copy would replace the timestamps of old records, or refuse them. */
    private static final Map<String, String> UNTIL_FINISH =
            Map.of("message.timestamp.type", "CreateTime", BEFORE_MAX, Long.toString(Long.MAX_VALUE));

    /** A user may raise these for a record that the copy refuses. */
    private static final Set<String> LIMITS = Set.of("max.message.bytes", AFTER_MAX);

    /** The replicas of a new copy: as many as the source has, if there are enough nodes. With -1, it gains replicas as nodes join. */
    static int replicas(int ofSource, int nodes) {
        int replicas = Math.min(ofSource, nodes);
        return replicas > 1 && replicas >= Math.min(ofSource, DefaultReplicas.FULL) ? replicas : -1;
    }

    /** With {@code sluice.tier.default}, a copy that is not compacted from the start would be tiered, and refuse compaction later. */
    static Map<String, String> atCreation(Topic source) {
        String policy = source.settings().getOrDefault("cleanup.policy", "");
        return policy.contains("compact") ? Map.of("cleanup.policy", policy) : Map.of();
    }

    /** Why a copy that exists already would refuse the mirror's records, and what to do. */
    static Optional<String> obstacle(Topic copy) {
        if ("sluice".equals(copy.settings().get(SCHEMAS_OWNER))) {
            return Optional.of(copy.name() + " belongs to the schema registry of this cluster, and two registries"
                    + " cannot be merged; select other topics with --topics");
        }
        return Stream.of("confluent.key.schema.validation", "confluent.value.schema.validation")
                .filter(key -> Boolean.parseBoolean(copy.settings().get(key)))
                .findFirst()
                .map(key -> copy.name() + " would refuse records that arrive before their schema; set " + key
                        + "=false here until the mirror is finished");
    }

    /** What to set before the first record is copied. */
    Map<String, String> whileCopying() {
        Map<String, String> wanted = wanted();
        wanted.putAll(UNTIL_FINISH);
        wanted.entrySet()
                .removeIf(setting -> has(setting)
                        && (!source.own().contains(setting.getKey())
                                || copy.own().contains(setting.getKey())
                                || UNTIL_FINISH.containsKey(setting.getKey())));
        return wanted;
    }

    /** What to set after the last record is copied. */
    Map<String, String> atFinish() {
        Map<String, String> wanted = wanted();
        wanted.entrySet().removeIf(setting -> has(setting) || !UNTIL_FINISH.containsKey(setting.getKey()));
        return wanted;
    }

    /** The values that the copy should have by now, and has not. */
    Map<String, String> missing() {
        Map<String, String> wanted = wanted();
        wanted.entrySet().removeIf(setting -> has(setting) || UNTIL_FINISH.containsKey(setting.getKey()));
        return wanted;
    }

    /** What the copy cannot have, each with its reason. */
    List<String> notCopied() {
        List<String> lines = new ArrayList<>();
        if (copy.replicas() < source.replicas()) {
            lines.add(source.replicas() + " replicas (the copy has " + copy.replicas() + ")");
        }
        Map<String, String> wanted = wanted();
        source.settings().forEach((key, value) -> {
            boolean isChosen = !source.defaults().contains(key);
            if (value.equals(wanted.getOrDefault(key, copy.settings().get(key))) || isLocal(key)) {
                return;
            }
            if (key.equals(MIN_ISR)) {
                if (!leavesMinIsrToCopy()) {
                    lines.add(key + "=" + value + " (the copy has too few replicas)");
                }
            } else if (wanted.containsKey(key)) {
                lines.add(key + "=" + value + " (the copy has " + wanted.get(key) + ")");
            } else if (isChosen && key.matches(VALIDATION)) {
                lines.add(key + "=" + value + " (set it when the records and their schemas are here)");
            } else if (isChosen && key.matches(TIERING)) {
                lines.add(key + "=" + value + " (set it here if the copy is to be tiered)");
            } else if (isChosen && !key.equals(DIFFERENCE_MAX)) {
                lines.add(key + "=" + value + " (Sluice lacks it)");
            }
        });
        return lines;
    }

    private Map<String, String> wanted() {
        Map<String, String> wanted = new TreeMap<>(source.settings());
        if (wanted.containsKey(DIFFERENCE_MAX)) {
            wanted.putIfAbsent(BEFORE_MAX, wanted.get(DIFFERENCE_MAX));
            wanted.putIfAbsent(AFTER_MAX, wanted.get(DIFFERENCE_MAX));
        }
        wanted.keySet().retainAll(copy.settings().keySet());
        wanted.keySet()
                .removeIf(key -> isLocal(key)
                        || key.matches(VALIDATION)
                        || key.matches(TIERING)
                        || UNSUPPORTED.matcher(key).matches());
        if (leavesMinIsrToCopy()) {
            wanted.remove(MIN_ISR);
        }
        wanted.computeIfPresent(MIN_ISR, (key, value) -> Integer.parseInt(value) <= copy.replicas() ? value : null);
        wanted.computeIfPresent(
                "segment.bytes", (key, value) -> Long.toString(Math.max(SEGMENT_BYTES_MIN, Long.parseLong(value))));
        for (String limit : LIMITS) {
            if (copy.own().contains(limit)) {
                wanted.computeIfPresent(
                        limit,
                        (key, value) -> Long.toString(Math.max(
                                Long.parseLong(value),
                                Long.parseLong(copy.settings().get(key)))));
            }
        }
        return wanted;
    }

    /** Kafka's default of 1 must not replace the safer one of the copy. Its brokers may report that 1 as their setting. */
    private boolean leavesMinIsrToCopy() {
        return source.defaults().contains(MIN_ISR)
                || (!source.own().contains(MIN_ISR)
                        && "1".equals(source.settings().get(MIN_ISR)));
    }

    private boolean has(Map.Entry<String, String> setting) {
        return setting.getValue().equals(copy.settings().get(setting.getKey()));
    }

    /** These name brokers of the source, or its registry. */
    private static boolean isLocal(String key) {
        return key.endsWith(".throttled.replicas") || key.startsWith("sluice.schemas.");
    }
}
