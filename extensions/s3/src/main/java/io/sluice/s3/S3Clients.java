/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.s3;

import java.net.URI;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Sets the SDK up so that it works with compatible servers too, and asks nobody but the endpoint unless the operator allows it. */
final class S3Clients {
    /** A connection that was kept alive may turn out to be closed. Longer failures are retried by the store's callers. */
    static final int ATTEMPTS_MAX = 3;

    /** Waiting for "100 Continue" saves sending a large body in vain, but the JDK then loses the text of a refusal. */
    private static final long EXPECT_CONTINUE_BYTES_MIN = 1 << 20;

    private S3Clients() {}

    static S3Client open(S3Settings settings) {
        boolean hasKeys = !settings.accessKey().isEmpty();
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(defaults -> new HttpTransport(settings.timeout()))
                .region(Region.of(settings.region()))
                .credentialsProvider(
                        hasKeys
                                ? StaticCredentialsProvider.create(
                                        AwsBasicCredentials.create(settings.accessKey(), settings.secretKey()))
                                : DefaultCredentialsProvider.builder().build())
                .defaultsMode(
                        DefaultsMode.STANDARD) // "auto" from the environment would ask the machine's metadata service
                // Many compatible servers know neither the newer checksums nor chunks. Content-MD5 protects the
                // uploads.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.pathStyleAccessEnabled(settings.pathStyle())
                        .chunkedEncodingEnabled(false)
                        .expectContinueThresholdInBytes(EXPECT_CONTINUE_BYTES_MIN))
                .overrideConfiguration(client -> {
                    client.retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                            .maxAttempts(ATTEMPTS_MAX)
                            .build());
                    if (hasKeys) {
                        client.defaultProfileFile(ProfileFile.aggregator().build()); // instead of ~/.aws
                    }
                });
        if (!settings.endpoint().isEmpty()) {
            builder.endpointOverride(URI.create(settings.endpoint()));
        }
        return builder.build();
    }
}
