/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;

class ClassLoadingTest {
    private static final String LIBRARIES = "(org\\.apache\\.avro|com\\.google\\.protobuf|com\\.networknt)\\..*";

    /** Has its own copy of Sluice's classes and of the libraries, as a new worker or a plugin has. */
    private static final class Fresh extends ClassLoader {
        final List<String> loaded = new CopyOnWriteArrayList<>();

        Fresh() {
            super(ClassLoadingTest.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (loaded.contains(name) || !(name.startsWith("io.sluice.") || name.matches(LIBRARIES))) {
                return super.loadClass(name, resolve);
            }
            try (var file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = file.readAllBytes();
                loaded.add(name);
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }

        Converter converter() throws ReflectiveOperationException {
            return (Converter)
                    loadClass(SchemaConverter.class.getName()).getConstructor().newInstance();
        }
    }

    @Test
    void theScanOfAWorkerLoadsNoSchemaLibrary() throws ReflectiveOperationException {
        Fresh worker = new Fresh();

        assertThat(worker.converter().config().names()).contains("format");

        assertThat(worker.loaded).isNotEmpty().noneMatch(name -> name.matches(LIBRARIES));
    }

    @Test
    void theThreadOfAPluginMayHaveAnotherAvro() throws ReflectiveOperationException {
        try (FakeRegistry registry = new FakeRegistry()) {
            Converter converter = new Fresh().converter();
            converter.configure(Map.of("schema.registry.url", registry.url()), false);

            byte[] record = converter.fromConnectData("t", Schema.INT32_SCHEMA, 7);

            assertThat(converter.toConnectData("t", record).value()).isEqualTo(7);
        }
    }
}
