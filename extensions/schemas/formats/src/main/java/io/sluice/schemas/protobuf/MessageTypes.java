/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds the message that an {@code Any} names, in a file and its direct and indirect imports. */
final class MessageTypes {
    private final List<FileDescriptor> files = new ArrayList<>();

    MessageTypes(FileDescriptor root) {
        Set<String> seen = new HashSet<>();
        files.add(root);
        for (int i = 0; i < files.size(); i++) {
            for (FileDescriptor imported : files.get(i).getDependencies()) {
                if (seen.add(imported.getName())) {
                    files.add(imported);
                }
            }
        }
    }

    /** Only the name after the last slash counts. The URL is never opened. */
    Optional<Descriptor> find(String url) {
        String name = url.substring(url.lastIndexOf('/') + 1);
        return files.stream()
                .map(file -> find(file, name))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static Descriptor find(FileDescriptor file, String name) {
        String prefix = file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
        if (!name.startsWith(prefix)) {
            return null;
        }
        String[] parts = name.substring(prefix.length()).split("\\.", 2);
        Descriptor outer = file.findMessageTypeByName(parts[0]);
        return outer == null || parts.length == 1 ? outer : outer.findNestedTypeByName(parts[1]);
    }
}
