/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.partition.AppendValidator;
import io.sluice.cluster.membership.Peers;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.node.NodeOptions;
import io.sluice.node.ServiceContext;
import io.sluice.registry.store.ImageFollower;
import io.sluice.registry.store.NodeSchemas;
import io.sluice.registry.store.RegistryLimits;
import io.sluice.settings.BrokerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartitionValidatorTest {
    @Test
    void aBatchWhoseCheckRunsOutOfTimeIsNotWritten(@TempDir Path data) {
        var node = new PartitionValidator.Shared(
                noSchemas(data), Runnable::run, 200, new LongAdder(), new LongAdder(), new LongAdder());
        // An expired check skips the remaining records, so it finds no problem.
        AppendValidator.Batches slow = check -> {
            await().until(((FullCheck) check)::isExpired);
            return null;
        };

        Rejected verdict =
                new PartitionValidator(node, List.of(), true).validate(slow).join();

        assertThat(verdict).extracting(Rejected::error).isEqualTo(AppendValidator.RETRY);
        assertThat(node.undecided().sum()).isOne();
    }

    private static NodeSchemas noSchemas(Path data) {
        NodeOptions options = NodeOptions.of(BrokerSettings.defaults(), data);
        var context = new ServiceContext(
                options, null, new Peers(1), null, null, null, null, null, null, null, null, null, null);
        var limits = new RegistryLimits(options.settings(), context.meters());
        return new NodeSchemas(new ImageFollower(null, context, limits), null, limits);
    }
}
