/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of the partitions' objects: {@code backups/partitions/<topic id>/<partition>/<serial>-<digest>.<kind>}. With the
 * digest in its name, a late write of an earlier attempt can't change an object.
 */
public final class BackupObjects {
    /** The folder of all partitions. */
    public static final String PREFIX = "backups/partitions/";

    private static final Pattern NAME = Pattern.compile("(\\d{1,18})-[0-9a-f]{32}\\.(?:index|part|segment)");

    private BackupObjects() {}

    /** The folder that all backups of a partition share. */
    public static String prefix(UUID topicId, int partition) {
        return PREFIX + topicId + "/" + partition + "/";
    }

    /** The serial of the backup that wrote an object; -1 for a key of another form. */
    public static long serialOf(String key) {
        Matcher name = NAME.matcher(key.substring(key.lastIndexOf('/') + 1));
        return name.matches() ? Long.parseLong(name.group(1)) : -1;
    }

    static String name(long serial, Digest digest, String kind) {
        return serial + "-" + digest + "." + kind;
    }

    static Set<String> namesIn(ObjectStore store, String prefix) throws IOException {
        Set<String> names = new HashSet<>();
        for (List<String> keys = store.list(prefix, "");
                !keys.isEmpty();
                keys = store.list(prefix, keys.get(keys.size() - 1))) {
            keys.forEach(key -> names.add(key.substring(prefix.length())));
        }
        return names;
    }
}
