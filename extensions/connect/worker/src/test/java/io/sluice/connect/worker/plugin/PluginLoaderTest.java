/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URL;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class PluginLoaderTest {
    private static final URL JACKSON =
            ObjectMapper.class.getProtectionDomain().getCodeSource().getLocation();

    @Test
    void aPluginWithItsOwnJacksonDoesNotFindTheModulesOfTheWorker() throws Exception {
        assertThat(modules(JACKSON)).isZero();
    }

    @Test
    void aPluginThatUsesTheJacksonOfTheWorkerFindsThem() throws Exception {
        assertThat(modules()).isPositive();
    }

    private static long modules(URL... jars) throws Exception {
        try (PluginLoader plugin = new PluginLoader(JACKSON, jars, PluginLoaderTest.class.getClassLoader())) {
            return ServiceLoader.load(plugin.loadClass("com.fasterxml.jackson.databind.Module"), plugin).stream()
                    .count();
        }
    }
}
