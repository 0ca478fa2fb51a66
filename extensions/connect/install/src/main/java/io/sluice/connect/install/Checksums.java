/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.eclipse.aether.artifact.Artifact;

/**
 * Checks downloaded jars. A repository's own checksum detects damage but no substitution, so the jars of the short
 * names have pinned values. {@link RenewChecksums} writes them.
 *
 * @param pinned SHA-256 values by coordinates
 */
record Checksums(Map<String, String> pinned) {
    static Checksums bundled() {
        try (InputStream file = Checksums.class.getResourceAsStream("checksums.txt")) {
            return new Checksums(new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .collect(Collectors.toMap(words -> words[0], words -> words[1])));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A changed POM could otherwise add a jar to a short name. Only a library of the user's may bring others. */
    void requireExpected(Recipe recipe, Artifact jar) {
        if (recipe.hasShortName()
                && pinned.keySet().containsAll(recipe.artifacts())
                && !pinned.containsKey(coordinates(jar))) {
            throw InstallFailure.failed("the repository adds " + coordinates(jar) + " to " + recipe.name()
                    + ", which Sluice does not expect; tell its owner, or install by coordinates if you trust it");
        }
    }

    boolean canVerify(Artifact jar) {
        return pinned.containsKey(coordinates(jar)) || Files.exists(sha1File(jar));
    }

    /** The resolver checks only what it downloads, and {@code mvn} keeps a file even if its checksum is wrong. */
    void verify(Artifact jar) throws IOException {
        Path file = jar.getPath();
        String expected = pinned.get(coordinates(jar));
        if (expected == null) {
            if (!Files.readString(sha1File(jar), ISO_8859_1)
                    .toLowerCase(Locale.ROOT)
                    .contains(digest("SHA-1", file))) {
                throw InstallFailure.failed(file + " has a wrong checksum; delete its folder, and install again");
            }
        } else if (!expected.equals(digest("SHA-256", file))) {
            throw InstallFailure.failed(file + " does not have the SHA-256 value that Sluice expects; delete its folder"
                    + " and install again, and do not trust the repository if this repeats");
        }
    }

    static String coordinates(Artifact jar) {
        return jar.getGroupId() + ":" + jar.getArtifactId() + ":" + jar.getVersion()
                + (jar.getClassifier().isEmpty() ? "" : ":" + jar.getClassifier());
    }

    static String digest(String algorithm, Path jar) throws IOException {
        try (InputStream file = Files.newInputStream(jar);
                DigestInputStream in = new DigestInputStream(file, MessageDigest.getInstance(algorithm))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static Path sha1File(Artifact jar) {
        return Path.of(jar.getPath() + ".sha1");
    }
}
