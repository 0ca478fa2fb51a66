/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import io.sluice.system.clients.Command;
import io.sluice.system.clients.Daemon;
import io.sluice.system.clients.Installed;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A private S3 server with one bucket and one key, on free loopback ports. {@code install-servers.sh seaweedfs} gets it. */
final class SeaweedFs implements AutoCloseable {
    static final String BUCKET = "warehouse";
    static final String ACCESS_KEY = "sluice";
    static final String SECRET_KEY = "key-of-the-test-bucket";

    private static final String IDENTITIES = """
            {"identities": [{"name": "sluice", "credentials": [{"accessKey": "%s", "secretKey": "%s"}],
              "actions": ["Admin", "Read", "Write", "List"]}]}
            """.formatted(ACCESS_KEY, SECRET_KEY);

    private final int s3 = ReservedPorts.next();
    private final int filer = ReservedPorts.next();
    private final Daemon server;

    /** Starts a server in an empty folder. */
    SeaweedFs(Path folder) throws IOException {
        Path identities = Files.writeString(folder.resolve("s3.json"), IDENTITIES);
        Command weed = Command.of(
                        Installed.folder("seaweedfs").resolve("bin/weed").toString())
                .with("-logtostderr", "server", "-dir=" + folder, "-ip=127.0.0.1", "-master.telemetry=false")
                .with("-master.port=" + ReservedPorts.next(), "-volume.port=" + ReservedPorts.next())
                .with("-master.volumeSizeLimitMB=64", "-volume.max=32", "-volume.minFreeSpace=100MiB")
                .with("-filer.port=" + filer, "-filer.localSocket=" + folder.resolve("filer.sock"))
                .with("-s3", "-s3.port=" + s3, "-s3.localSocket=" + folder.resolve("s3.sock"))
                .with("-s3.config=" + identities, "-s3.port.iceberg=0");
        for (String part : new String[] {"master", "volume", "filer", "s3"}) {
            weed = weed.with("-" + part + ".port.grpc=" + ReservedPorts.next());
        }
        server = new Daemon("seaweedfs-" + s3, weed);
        try {
            server.awaiting("S3").ignoreException(UncheckedIOException.class).until(this::createBucket);
        } catch (RuntimeException | AssertionError failure) {
            server.close();
            throw failure;
        }
    }

    String endpoint() {
        return "http://127.0.0.1:" + s3;
    }

    /** A bucket is a folder of the filer, which needs no signed request. */
    private boolean createBucket() {
        ConnectNode.request("GET", endpoint(), null);
        String folder = "http://127.0.0.1:" + filer + "/buckets/" + BUCKET + "/";
        return ConnectNode.request("POST", folder, null).status() == 201;
    }

    @Override
    public void close() {
        server.close();
    }
}
