/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the Java API in a distribution: the public types of two packages, and all that their signatures lead to. */
final class ApiTypes {
    private static final Pattern API_PACKAGE = Pattern.compile("io\\.sluice\\.(client|deploy\\.testing)\\.[\\w$]+");
    private static final Pattern OWN_TYPE = Pattern.compile("io\\.sluice\\.[a-z.]+[A-Z][\\w$]*");

    /** Only {@code SluiceBroker.broker()} leads there, which is documented as internal. */
    private static final String INTERNAL = ".Broker";

    private ApiTypes() {}

    static boolean isInApiPackage(String type) {
        return API_PACKAGE.matcher(type).matches();
    }

    static boolean isOwn(Path jar) {
        return jar.getFileName().toString().contains("sluice");
    }

    static Set<String> in(List<Path> jars) throws IOException, ClassNotFoundException {
        Deque<String> open = new ArrayDeque<>();
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
            if (isOwn(jar)) {
                open.addAll(classesInApiPackages(jar));
            }
        }
        Set<String> api = new TreeSet<>();
        try (URLClassLoader loader = new OwnFirst(urls)) {
            while (!open.isEmpty()) {
                Class<?> type = Class.forName(open.remove(), false, loader);
                if (isPublic(type) && !type.getName().endsWith(INTERNAL) && api.add(type.getName())) {
                    signatures(type)
                            .flatMap(signature -> OWN_TYPE.matcher(signature).results())
                            .map(MatchResult::group)
                            .forEach(open::add);
                }
            }
        }
        return api;
    }

    private static List<String> classesInApiPackages(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.replace(".class", "").replace('/', '.'))
                    .filter(ApiTypes::isInApiPackage)
                    .toList();
        }
    }

    private static boolean isPublic(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
    }

    private static Stream<String> signatures(Class<?> type) {
        return Stream.of(
                        Stream.of(type.getDeclaredMethods())
                                .filter(method -> Modifier.isPublic(method.getModifiers()))
                                .map(Executable::toGenericString),
                        Stream.of(type.getConstructors()).map(Executable::toGenericString),
                        Stream.of(type.getFields()).map(Field::toGenericString),
                        Stream.of(type.getClasses()).map(Class::getName))
                .flatMap(each -> each);
    }

    /** Takes Sluice's classes from the jars, and not from the tests' class path. That has JUnit, which the distribution lacks. */
    private static final class OwnFirst extends URLClassLoader {
        OwnFirst(List<URL> urls) {
            super(urls.toArray(URL[]::new), ApiTypes.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("io.sluice.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }
}
