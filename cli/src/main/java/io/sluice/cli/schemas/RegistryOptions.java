/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.schemas;

import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.HttpAddress;
import io.sluice.cli.connection.RemoteRegistry;
import picocli.CommandLine.Mixin;

/** How a command reaches the registry. */
final class RegistryOptions {
    @Mixin
    private Connection connection;

    @Mixin
    private HttpAddress http;

    RemoteRegistry registry() throws Exception {
        return new RemoteRegistry(RemoteRegistry.locate(connection, http));
    }
}
