/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.voters;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.StartupException;
import io.sluice.log.file.LogFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * The file {@code voters.properties} of a data directory. Other nodes believe what it says, so it has a checksum.
 *
 * <pre>
 *   version=2
 *   voters=1,2,3
 *   crc=...         CRC-32C of the two lines above, as eight hexadecimal digits
 * </pre>
 */
final class VotersFile {
    private final Path path;

    VotersFile(Path dataDirectory) {
        this.path = dataDirectory.resolve("voters.properties");
    }

    Optional<ReplicaSet> read() {
        try (var in = Files.newInputStream(path)) {
            Properties properties = new Properties();
            properties.load(in);
            return Optional.of(parse(properties));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException unreadable) {
            throw new StartupException(path + " can't be read: " + unreadable, unreadable);
        } catch (IllegalArgumentException garbage) {
            throw new StartupException(
                    path + " is damaged: copy it from a running node, or delete it if there never was another",
                    garbage);
        }
    }

    private static ReplicaSet parse(Properties properties) {
        ReplicaSet set = new ReplicaSet(
                Integer.parseInt(properties.getProperty("version")),
                Arrays.stream(properties.getProperty("voters", "").split(",", -1))
                        .map(Integer::valueOf)
                        .toList());
        if (!checksum(set).equals(properties.getProperty("crc"))) {
            throw new IllegalArgumentException("wrong checksum");
        }
        return set;
    }

    void delete() throws IOException {
        Files.deleteIfExists(path);
    }

    void write(LogFiles files, ReplicaSet set) throws IOException {
        String content =
                "# Sluice: the voters of this cluster. Do not edit.\n" + lines(set) + "crc=" + checksum(set) + "\n";
        files.writeAtomically(path, StandardCharsets.UTF_8.encode(content), true);
    }

    private static String lines(ReplicaSet set) {
        return "version=" + set.version() + "\nvoters="
                + set.voters().stream().map(String::valueOf).collect(Collectors.joining(",")) + "\n";
    }

    private static String checksum(ReplicaSet set) {
        CRC32C crc = new CRC32C();
        crc.update(lines(set).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
