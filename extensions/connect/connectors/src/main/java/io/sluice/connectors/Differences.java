/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The differences between a source and its copy that a user has accepted. A sink waits before it makes any other one.
 *
 * @param accepted their ids, or {@value #ALL}
 */
public record Differences(List<String> accepted) {
    public static final String SETTING = "accepted.differences";
    public static final Differences ANY = new Differences(List.of(Differences.ALL));

    private static final String ALL = "all";
    private static final int ID_LENGTH = 8;

    public static ConfigDef define(ConfigDef definition) {
        return definition.define(
                SETTING,
                ConfigDef.Type.LIST,
                List.of(),
                new ConfigDef.NonNullValidator(),
                ConfigDef.Importance.LOW,
                "The ids of the differences between source and copy at which the sink does not wait, or all.");
    }

    public static Differences of(Settings settings) {
        return settings.rules().waitsForDifferences() ? new Differences(settings.getList(SETTING)) : ANY;
    }

    /** Throws a {@link TableProblem} unless it is accepted. */
    public void await(String difference) {
        await(difference, "");
    }

    /** @param occasion tells apart the events that cause the same difference, so that each needs its own consent */
    public void await(String difference, String occasion) {
        if (!isAccepted(difference + occasion)) {
            throw new TableProblem(difference + remedy(difference + occasion));
        }
    }

    /** For a difference of single records, which must not stop the others. Throws a {@link Refusal} unless it is accepted. */
    public void refuse(String difference) {
        if (!isAccepted(difference)) {
            throw new Refusal(difference + remedy(difference));
        }
    }

    private boolean isAccepted(String difference) {
        return accepted.contains(ALL) || accepted.contains(id(difference));
    }

    private static String remedy(String difference) {
        return ". To go on with this difference, add " + id(difference) + " to the setting " + SETTING;
    }

    private static String id(String difference) {
        return UUID.nameUUIDFromBytes(difference.getBytes(UTF_8)).toString().substring(0, ID_LENGTH);
    }
}
