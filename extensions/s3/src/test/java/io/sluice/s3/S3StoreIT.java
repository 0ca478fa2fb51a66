/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.tier.ObjectStore;
import io.sluice.testing.Patience;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.SeaweedFs;
import io.sluice.testing.store.StoreContract;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract, against a real server. */
@Tag("slow")
class S3StoreIT extends StoreContract {
    private static SeaweedFs server;

    private final String prefix = "tests/" + UUID.randomUUID();

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        server = new SeaweedFs(folder);
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    protected ObjectStore open() {
        return open(server.endpoint(), SeaweedFs.BUCKET, SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY);
    }

    private ObjectStore open(String endpoint, String bucket, String accessKey, String secretKey) {
        return new S3Store(new S3Settings(
                bucket, prefix, endpoint, "us-east-1", true, accessKey, secretKey, false, Patience.WITHIN));
    }

    /** SeaweedFS pauses each further writer for seconds. */
    @Override
    protected int racers() {
        return 2;
    }

    /** System properties are the first link of the chain, so it asks nobody else. */
    @Test
    void withoutKeysTheChainFindsCredentials() throws IOException {
        put("key", "text");
        System.setProperty("aws.accessKeyId", SeaweedFs.ACCESS_KEY);
        System.setProperty("aws.secretAccessKey", SeaweedFs.SECRET_KEY);
        try (ObjectStore chained = new S3Store(new S3Settings(
                SeaweedFs.BUCKET, prefix, server.endpoint(), "us-east-1", true, "", "", true, Patience.WITHIN))) {
            assertThat(chained.get("key", 0).bytes()).isEqualTo(bytes("text"));
        } finally {
            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
        }
    }

    @Test
    void aWrongBucketIsNoMissingObject() throws Exception {
        try (ObjectStore wrong = open(server.endpoint(), "elsewhere", SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY)) {
            everyCallFails(wrong, "s3://elsewhere/", "sluice.tier.store");
        }
    }

    @Test
    void aWrongAccessKeyIsNotShown() throws Exception {
        try (ObjectStore wrong =
                open(server.endpoint(), SeaweedFs.BUCKET, SeaweedFs.ACCESS_KEY + "2", SeaweedFs.SECRET_KEY)) {
            everyCallFails(wrong, "403", "sluice.tier.s3.access.key");
        }
    }

    @Test
    void aWrongSecretKeyIsNotShown() throws Exception {
        try (ObjectStore wrong =
                open(server.endpoint(), SeaweedFs.BUCKET, SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY + "2")) {
            everyCallFails(wrong, "403", "sluice.tier.s3.secret.key");
        }
    }

    @Test
    void aWrongEndpointIsNamed() throws Exception {
        String nobody = "http://127.0.0.1:" + ReservedPorts.next();
        try (ObjectStore wrong = open(nobody, SeaweedFs.BUCKET, SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY)) {
            everyCallFails(wrong, nobody, "sluice.tier.s3.endpoint");
        }
    }

    private static void everyCallFails(ObjectStore wrong, String... named) throws Exception {
        List<ThrowingCallable> calls = List.of(
                () -> wrong.get("a/key", 0),
                () -> wrong.read("a/key", 0, ByteBuffer.allocate(1)),
                () -> wrong.list("a/", ""),
                () -> wrong.put("a/key", ObjectStore.Content.of(ByteBuffer.allocate(8 << 20))),
                () -> wrong.replace("a/key", bytes("text"), null),
                () -> wrong.copy("a/key", "a/copy"),
                () -> wrong.delete("a/key"));
        inParallel(
                calls.size(),
                number -> assertThatThrownBy(calls.get(number))
                        .isExactlyInstanceOf(IOException.class)
                        .hasMessageContainingAll(named)
                        .hasMessageNotContainingAny("\n", SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY)
                        .hasNoCause());
    }
}
