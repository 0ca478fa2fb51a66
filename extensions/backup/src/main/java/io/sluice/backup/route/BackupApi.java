/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.route;

import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;

/** The routes of backups. */
public final class BackupApi implements HttpApi {
    @Override
    public Routes routes(HttpServices http) {
        return new BackupRoutes(http);
    }
}
