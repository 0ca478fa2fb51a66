/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A copy of the launcher reads the memory from files of the test, and starts a "JVM" that prints its options. */
class HeapChoiceTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "1024, memory.max, max, '', -Xmx512m, Parallel",
        "4096, memory.max, max, '', -Xmx1024m, Parallel",
        "32768, memory.max, max, '', -Xmx2048m, Parallel",
        "65536, memory.max, max, '', -Xmx4096m, G1",
        "1048576, memory.max, max, '', -Xmx8192m, G1",
        "65536, memory.max, 1073741824, '', -Xmx512m, Parallel",
        "65536, sluice.service/memory.max, 1073741824, '', -Xmx512m, Parallel",
        "65536, memory/memory.limit_in_bytes, 1073741824, '', -Xmx512m, Parallel",
        "65536, memory/memory.limit_in_bytes, 9223372036854771712, '', -Xmx4096m, G1",
        "1536, memory.max, max, -Xms1g, -Xmx1024m, Parallel",
        "4096, memory.max, max, -Xmx1g -Xmx3G, -Xmx3G, G1",
        "65536, memory.max, max, -Xmx1048576k, -Xmx1048576k, Parallel",
        "4096, memory.max, max, -Xmx8g -XX:+UseSerialGC, -Xmx8g, Serial",
        "4096, memory.max, max, -Xmx12q -Dsize=5g, -Xmx12q, Parallel"
    })
    void theHeapFollowsTheMemoryAndTheCollectorTheHeap(
            long machineMib, String limitFile, String limit, String options, String heap, String collector)
            throws Exception {
        write("proc/meminfo", "MemTotal:  " + machineMib * 1024 + " kB\nMemFree: 1 kB\n");
        write("proc/self/cgroup", "0::/sluice.service\n");
        write("sys/fs/cgroup/" + limitFile, limit + "\n");

        List<String> words = start(options);

        assertThat(words).filteredOn(word -> word.startsWith("-Xmx")).last().isEqualTo(heap);
        assertThat(words).filteredOn(word -> word.endsWith("GC")).containsExactly("-XX:+Use" + collector + "GC");
    }

    @ParameterizedTest
    @CsvSource({
        "'', -Xms160m -XX:NewSize=6m",
        "-Xmx2g, -Xms160m -XX:NewSize=6m",
        "-Xmx128m, -Xms64m",
        "-Xmx4g, -Xms64m",
        "-XX:MaxHeapSize=100m, -Xms64m",
        "-XX:+UseG1GC, -Xms64m",
        "-Xmn200m, -Xms64m",
        "-Xms1g, -Xms64m -Xms1g"
    })
    void theOldGenerationStartsLargeUnlessThatContradictsTheOptions(String options, String sizes) throws Exception {
        write("proc/meminfo", "MemTotal: 4194304 kB\n");

        assertThat(start(options))
                .filteredOn(word -> word.startsWith("-Xms") || word.startsWith("-XX:NewSize"))
                .containsExactly(sizes.split(" ", -1));
    }

    private List<String> start(String options) throws Exception {
        write("release", "JAVA_VERSION=\"25.0.1\"\n");
        assertThat(write("bin/java", "#!/bin/sh\nprintf '%s\\n' \"$@\"\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        Path launcher = write(
                "bin/sluice",
                Files.readString(Path.of("src/dist/bin/sluice"))
                        .replace("/proc/", "proc/")
                        .replace("/sys/", "sys/"));
        ProcessBuilder builder = new ProcessBuilder("sh", launcher.toString(), "start")
                .directory(home.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", home.toString());
        builder.environment().put("SLUICE_JAVA_OPTS", options);
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    private Path write(String name, String content) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        return Files.writeString(home.resolve(name), content);
    }
}
