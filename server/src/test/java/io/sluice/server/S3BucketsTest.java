/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cluster.StartupException;
import io.sluice.node.Buckets;
import io.sluice.settings.BrokerSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3BucketsTest {
    @Test
    void aFolderNeedsNoClient() {
        assertThat(S3Buckets.of(BrokerSettings.defaults())).isSameAs(Buckets.NONE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "credentials.chain | false | a bucket needs credentials",
                "secret.key | word | set both or neither",
                "endpoint | localhost:9000 | sluice.tier.s3.endpoint: must have the form",
                "endpoint | http://id:word@localhost | sluice.tier.s3.endpoint: must have the form",
                "region | eu west | sluice.tier.s3.region: must be a name",
            })
    void settingsThatCanReachNoBucketStopTheStart(String name, String value, String because) {
        BrokerSettings settings =
                BrokerSettings.parse(Map.of("sluice.tier.store", "s3://archive/a", "sluice.tier.s3." + name, value));

        assertThatThrownBy(() -> S3Buckets.of(settings))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining(because)
                .hasMessageNotContaining("word");
    }
}
