/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.plugin;

import java.io.IOException;
import java.net.URL;
import java.util.Enumeration;
import org.apache.kafka.connect.runtime.isolation.PluginClassLoader;
import org.apache.kafka.connect.runtime.isolation.PluginUtils;

/**
 * Hides the worker's providers of a service from a plugin that has its own copy of the service's class. They extend the
 * worker's copy, so a {@code ServiceLoader} would fail with "not a subtype", as it does for the modules of Jackson.
 */
public final class PluginLoader extends PluginClassLoader {
    private static final String SERVICES = "META-INF/services/";

    static {
        registerAsParallelCapable();
    }

    public PluginLoader(URL location, URL[] jars, ClassLoader parent) {
        super(location, jars, parent);
    }

    @Override
    public URL getResource(String name) {
        return listsOwnService(name) ? findResource(name) : super.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return listsOwnService(name) ? findResources(name) : super.getResources(name);
    }

    private boolean listsOwnService(String resource) {
        if (!resource.startsWith(SERVICES)) {
            return false;
        }
        String service = resource.substring(SERVICES.length());
        return PluginUtils.shouldLoadInIsolation(service) && findResource(service.replace('.', '/') + ".class") != null;
    }
}
