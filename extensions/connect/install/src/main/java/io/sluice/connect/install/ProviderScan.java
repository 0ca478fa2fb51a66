/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import io.github.classgraph.ClassGraph;
import io.github.classgraph.ClassInfo;
import io.github.classgraph.ScanResult;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;

/** Finds what a plugin offers by reading its class files. None of its code runs, because the installer may be root. */
final class ProviderScan {
    static final List<String> SERVICES = List.of(
            Provider.SOURCE,
            Provider.SINK,
            Converter.class.getName(),
            HeaderConverter.class.getName(),
            Transformation.class.getName(),
            Predicate.class.getName());

    /** The major version of a class file, less the version of Java that it needs. */
    private static final int CLASS_VERSION_OFFSET = 44;

    private ProviderScan() {}

    /** @param libraries the worker's, because a plugin's class may extend one of Connect's own converters */
    static SortedSet<Provider> of(List<Path> jars, Path libraries) throws IOException {
        List<Path> classPath = new ArrayList<>(jars);
        try (DirectoryStream<Path> connect = Files.newDirectoryStream(libraries, "connect-*.jar")) {
            connect.forEach(classPath::add);
        }
        SortedSet<Provider> found = new TreeSet<>();
        try (ScanResult classes = scanner(classPath).ignoreClassVisibility().scan()) {
            for (String service : SERVICES) {
                classes.getSubclasses(service).union(classes.getClassesImplementing(service)).stream()
                        .filter(ProviderScan::isOffered)
                        .forEach(type -> found.add(new Provider(service, type.getName())));
            }
        }
        if (found.isEmpty()) {
            return found;
        }
        // The methods of all classes would not fit into the memory, so only these are read again.
        String[] names = found.stream().map(Provider::className).toArray(String[]::new);
        try (ScanResult classes =
                scanner(classPath).acceptClasses(names).enableMethodInfo().scan()) {
            found.removeIf(provider -> !canBeCreated(classes.getClassInfo(provider.className())));
        }
        return found;
    }

    private static ClassGraph scanner(List<Path> classPath) {
        return new ClassGraph()
                .overrideClasspath(classPath)
                .disableNestedJarScanning()
                .enableClassInfo();
    }

    private static boolean isOffered(ClassInfo type) {
        return type.isPublic()
                && type.isStandardClass()
                && !type.isAbstract()
                && !type.getName().startsWith("org.apache.kafka.");
    }

    private static boolean canBeCreated(ClassInfo type) {
        int needed = type.getClassfileMajorVersion() - CLASS_VERSION_OFFSET;
        if (needed > Runtime.version().feature()) {
            throw InstallFailure.failed(type.getName() + " needs Java " + needed + ", but this is Java "
                    + Runtime.version().feature() + "; set JAVA_HOME for the node and for this command");
        }
        return type.getDeclaredConstructorInfo().stream()
                .anyMatch(constructor -> constructor.isPublic() && constructor.getParameterInfo().length == 0);
    }
}
