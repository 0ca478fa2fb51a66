/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.process.Distribution.Result;
import io.sluice.deploy.process.Distribution.Running;
import io.sluice.node.directory.DataDirectory;
import io.sluice.testing.Requirement;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code sluice start}: ports and directories that keep it from starting. */
@Tag("slow")
class StartObstaclesIT {
    @TempDir
    private Path folder;

    @Test
    void aPortInUseIsOneLineAndExitCode2() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + other.getLocalPort();

            Result result =
                    Distribution.run("start", "--data", folder.resolve("data").toString(), "--kafka", address);

            result.refused("can't listen for Kafka clients on " + address);
        }
    }

    @Test
    void anHttpPortInUseIsOneLineAndExitCode2() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + other.getLocalPort();

            Result result = Distribution.run(
                    "start", "--data", folder.resolve("data").toString(), "--kafka", "127.0.0.1:0", "--http", address);

            result.refused("can't listen for HTTP on " + address);
            assertThat(result.stderr()).contains("--http none");
        }
    }

    @Test
    void aDirectoryInUseIsOneLineAndExitCode2() throws Exception {
        Path data = folder.resolve("data");
        try (Running first = Distribution.start(data)) {
            Result second = Distribution.run("start", "--data", data.toString(), "--kafka", "127.0.0.1:0");

            second.refused("");
            assertThat(second.stderr()).contains(data.toString()).containsIgnoringCase("another");
            assertThat(first.process().isAlive()).isTrue();
        }
    }

    @Test
    void aDirectoryOfANewerFormatIsOneLineAndExitCode2() throws Exception {
        // Given a directory that a later version has written
        Path data = folder.resolve("data");
        DataDirectory.open(data, 1).close();
        Path properties = data.resolve("node.properties");
        Files.writeString(
                properties, Files.readString(properties).replaceFirst("(?m)^((?:format\\.)?version)=\\d+$", "$1=999"));
        assertThat(properties).content().contains("=999");

        // When
        Result result = Distribution.run("start", "--data", data.toString(), "--kafka", "127.0.0.1:0");

        // Then
        result.refused("");
        assertThat(result.stderr()).contains("999").contains(data.toString());
    }

    @Test
    void aDirectoryThatIsAFileIsOneLineAndExitCode2() throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "not a directory");

        Result result = Distribution.run("start", "--data", file.toString(), "--kafka", "127.0.0.1:0");

        result.refused("");
        assertThat(result.stderr()).contains(file.toString());
    }

    @Test
    void aDirectoryThatCannotBeMadeIsOneLineAndExitCode2() throws Exception {
        Requirement.LINUX.check();

        // Given: in /proc nobody may make anything, not even root
        Result result = Distribution.run("start", "--data", "/proc/sluice", "--kafka", "127.0.0.1:0");

        result.refused("");
        assertThat(result.stderr()).contains("/proc/sluice");
    }
}
