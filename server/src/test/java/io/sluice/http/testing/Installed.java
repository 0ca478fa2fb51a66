/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.testing;

import io.sluice.backup.job.BackupService;
import io.sluice.backup.route.BackupApi;
import io.sluice.http.service.HttpApi;
import io.sluice.node.Service;
import io.sluice.queues.api.QueueApi;
import io.sluice.queues.share.ShareGroups;
import io.sluice.scrub.ScrubService;
import io.sluice.scrub.route.ScrubApi;
import java.util.List;

/** What {@link Web} installs in the nodes of this module's tests. */
final class Installed {
    static final List<Service> SERVICES = List.of(ShareGroups.SERVICE, ScrubService.SERVICE, BackupService.SERVICE);
    static final List<HttpApi> APIS = List.of(new ScrubApi(), new BackupApi(), new QueueApi());

    private Installed() {}
}
