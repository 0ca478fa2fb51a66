/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.Cli;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.deploy.testing.SluiceTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code consume --last}. */
@SluiceTest
@Isolated("System.out is where consume writes")
@Tag("slow")
class ConsumeLastIT {
    private final Cli cli;

    ConsumeLastIT(SluiceBroker broker) {
        this.cli = new Cli(broker.bootstrap());
    }

    /** Record n has the value n and the time n, in partition n % 3. */
    private void numbers(String topic, int count) {
        cli.out("topics", "create", topic, "-p", "3", "-c", "retention.ms=-1");
        StringBuilder lines = new StringBuilder();
        for (int n = 0; n < count; n++) {
            lines.append("{\"value\":\"%d\",\"timestamp\":%d,\"partition\":%d}\n".formatted(n, n, n % 3));
        }
        Cli.succeeded(cli.run(lines.toString(), "produce", topic, "--format", "json"));
    }

    @Test
    void theLastRecordsOfAllPartitionsArePrintedInTheirOrder() {
        numbers("numbers", 100);

        assertThat(cli.out("consume", "numbers", "--last", "4")).isEqualTo("96\n97\n98\n99\n");
        assertThat(cli.out("consume", "numbers", "--last", "2", "-p", "1")).isEqualTo("94\n97\n");
        assertThat(cli.out("consume", "numbers", "--last", "1", "--json"))
                .isEqualTo("{\"topic\":\"numbers\",\"partition\":0,\"offset\":33,\"timestamp\":99,\"key\":null,"
                        + "\"value\":\"99\",\"headers\":[]}\n");
        assertThat(cli.out("consume", "numbers", "--last", "1000").lines()).hasSize(100);
    }
}
