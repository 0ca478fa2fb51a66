/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command.schemas;

import io.sluice.deploy.command.Connection;
import io.sluice.deploy.command.http.HttpAddress;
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
