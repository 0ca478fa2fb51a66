/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A private S3 server with one bucket and one key, on free loopback ports. {@code system-tests/install-servers.sh seaweedfs} gets it.
 * Version 4.18 delays writes until it is 15 seconds old (its issue 8777), so let tests share a server.
 */
public final class SeaweedFs implements AutoCloseable {
    public static final String BUCKET = "warehouse";
    public static final String ACCESS_KEY = "id-of-the-test-key";
    public static final String SECRET_KEY = "key-of-the-test-bucket";

    private static final String IDENTITIES = """
            {"identities": [{"name": "sluice", "credentials": [{"accessKey": "%s", "secretKey": "%s"}],
              "actions": ["%s"]}]}
            """;

    private final int s3 = ReservedPorts.next();
    private final int filer = ReservedPorts.next();
    private final Process server;

    /**
     * Starts a server in an empty folder. Its key may read, write and list.
     *
     * @param moreActions with "Admin", a write creates its bucket
     */
    public SeaweedFs(Path folder, String... moreActions) throws IOException {
        Path weed = Path.of(System.getProperty("sluice.clients", "target/clients"), "seaweedfs/bin/weed");
        Requirement.check("SeaweedFS (system-tests/install-servers.sh seaweedfs)", Files.isExecutable(weed));
        List<String> actions = new ArrayList<>(List.of("Read", "Write", "List"));
        actions.addAll(List.of(moreActions));
        Path identities = Files.writeString(
                folder.resolve("s3.json"),
                IDENTITIES.formatted(ACCESS_KEY, SECRET_KEY, String.join("\", \"", actions)));
        List<String> command =
                new ArrayList<>(List.of(weed.toAbsolutePath().toString(), "-logtostderr", "server", "-dir=" + folder));
        command.addAll(List.of("-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false"));
        command.addAll(List.of("-master.port=" + ReservedPorts.next(), "-volume.port=" + ReservedPorts.next()));
        command.addAll(List.of("-master.volumeSizeLimitMB=64", "-volume.max=32", "-volume.minFreeSpace=100MiB"));
        command.addAll(List.of("-filer.port=" + filer, "-filer.localSocket=" + folder.resolve("filer.sock")));
        command.addAll(List.of("-s3", "-s3.port=" + s3, "-s3.localSocket=" + folder.resolve("s3.sock")));
        command.addAll(List.of("-s3.config=" + identities, "-s3.port.iceberg=0"));
        for (String part : List.of("master", "volume", "filer", "s3")) {
            command.add("-" + part + ".port.grpc=" + ReservedPorts.next());
        }
        Path log = Files.createDirectories(Path.of("target", "programs")).resolve("seaweedfs-" + s3 + ".log");
        server = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(server::destroyForcibly));
        try {
            await("SeaweedFS; see " + log)
                    .atMost(Patience.WITHIN)
                    .failFast("SeaweedFS has exited; see " + log, () -> !server.isAlive())
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(this::createBucket);
        } catch (RuntimeException | AssertionError failure) {
            close();
            throw failure;
        }
    }

    public String endpoint() {
        return "http://127.0.0.1:" + s3;
    }

    /** The settings of a node that keeps its tiered topics below a prefix of the bucket. */
    public Map<String, String> settings(String prefix) {
        return Map.of(
                "sluice.tier.store",
                "s3://" + BUCKET + "/" + prefix,
                "sluice.tier.s3.endpoint",
                endpoint(),
                "sluice.tier.s3.path.style",
                "true",
                "sluice.tier.s3.access.key",
                ACCESS_KEY,
                "sluice.tier.s3.secret.key",
                SECRET_KEY);
    }

    public boolean has(String key) throws IOException {
        return status("HEAD", "http://127.0.0.1:" + filer + "/buckets/" + BUCKET + "/" + key) == 200;
    }

    /** A bucket is a folder of the filer, which needs no signed request. */
    private boolean createBucket() throws IOException {
        status("GET", endpoint());
        return status("POST", "http://127.0.0.1:" + filer + "/buckets/" + BUCKET + "/") == 201;
    }

    private static int status(String method, String url) throws IOException {
        HttpURLConnection request = (HttpURLConnection) URI.create(url).toURL().openConnection();
        try {
            request.setRequestMethod(method);
            request.setReadTimeout((int) Patience.WITHIN.toMillis());
            return request.getResponseCode();
        } finally {
            request.disconnect();
        }
    }

    /** Kills it, because a clean stop takes twenty seconds. */
    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }
}
