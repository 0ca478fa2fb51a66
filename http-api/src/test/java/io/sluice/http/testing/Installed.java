/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.testing;

import io.sluice.cluster.backup.job.BackupService;
import io.sluice.cluster.scrub.ScrubService;
import io.sluice.cluster.service.Service;
import io.sluice.cluster.share.ShareGroups;
import io.sluice.http.backup.BackupApi;
import io.sluice.http.queue.QueueApi;
import io.sluice.http.scrub.ScrubApi;
import io.sluice.http.service.HttpApi;
import java.util.List;

/** What {@link Web} installs in the nodes of this module's tests. */
final class Installed {
    static final List<Service> SERVICES = List.of(ShareGroups.SERVICE, ScrubService.SERVICE, BackupService.SERVICE);
    static final List<HttpApi> APIS = List.of(new ScrubApi(), new BackupApi(), new QueueApi());

    private Installed() {}
}
