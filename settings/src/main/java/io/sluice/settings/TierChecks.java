/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import io.sluice.log.backup.BackupKey;

/** The rules for tiered storage in the settings of a node. */
public final class TierChecks {
    public static final String DEFAULT = "sluice.tier.default";

    private static final String RESTORE = "sluice.tier.restore";
    public static final String SET_STORE =
            "set " + TierLocation.KEY + " on every node to s3://bucket/prefix, or to a folder that all nodes share";

    private TierChecks() {}

    static void checkStart(BrokerSettings settings, Findings findings) {
        findings.check(settings::tierLocation);
        if (!settings.string(RESTORE).matches("([\\w-]+/)?[\\w-][\\w.-]*")) {
            findings.refuse(RESTORE + "=" + settings.string(RESTORE)
                    + ": must be true, false, the name of a backup, or CLUSTER_ID[/NAME]");
        }
        if (settings.backupKey()
                .filter(key -> key.length() < BackupKey.CHARACTERS_MIN)
                .isPresent()) {
            findings.refuse(BackupKey.SETTING + ": needs at least " + BackupKey.CHARACTERS_MIN
                    + " characters. Make one with: openssl rand -base64 32");
        }
        if (settings.hasTierStore()) {
            return;
        }
        if (settings.longValue("sluice.backup.interval.ms") > 0) {
            findings.refuse("sluice.backup.interval.ms: backups need a store outside the data folder; " + SET_STORE);
        }
        if (settings.booleanValue("remote.log.storage.system.enable")) {
            findings.refuse("remote.log.storage.system.enable=true: Sluice loads no plug-in and can't read what Kafka"
                    + " has uploaded, so those records would be missing. To tier topics, " + SET_STORE);
        }
        if (settings.booleanValue(DEFAULT)
                && settings.cluster() != null
                && settings.cluster().voters().size() != 1) {
            findings.refuse(DEFAULT + "=true: a cluster of several nodes needs a store; " + SET_STORE);
        }
    }
}
