/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.broker;

import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The data folders that earlier versions have written. */
public final class StoredData {
    private static final Path STORED = Checkout.file("server/src/test/resources/stored");

    private StoredData() {}

    public static void unpack(String name, Path data) throws IOException {
        Files.createDirectories(data);
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(STORED.resolve(name)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.isDirectory()) {
                    Files.createDirectories(data.resolve(entry.getName()));
                } else {
                    Files.copy(zip, data.resolve(entry.getName()));
                }
            }
        }
    }
}
