/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.mirror.MirrorCheckpointConnector;
import org.apache.kafka.connect.mirror.MirrorCheckpointTask;

/**
 * Runs in place of MirrorMaker's connector for offsets, and gives it a {@link CheckpointAdmin}. No stored setting names
 * these classes, so stored mirrors get them too, and do not depend on their names.
 */
public final class CheckpointConnector extends MirrorCheckpointConnector {
    /** Runs in place of the connector's task. */
    public static final class CheckpointTask extends MirrorCheckpointTask {
        @Override
        public void start(Map<String, String> settings) {
            super.start(CheckpointAdmin.addTo(settings));
        }
    }

    @Override
    public void start(Map<String, String> settings) {
        super.start(CheckpointAdmin.addTo(settings));
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        List<Map<String, String>> tasks = super.taskConfigs(maxTasks);
        tasks.forEach(task -> task.remove(CheckpointAdmin.SETTING, CheckpointAdmin.class.getName()));
        return tasks;
    }
}
