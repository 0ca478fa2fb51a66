/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.testing;

import io.sluice.http.service.HttpApi;
import io.sluice.node.Service;
import io.sluice.queues.api.QueueApi;
import io.sluice.queues.share.ShareGroups;
import java.util.List;

/** What {@link Web} installs in the nodes of this module's tests. */
final class Installed {
    static final List<Service> SERVICES = List.of(ShareGroups.SERVICE);
    static final List<HttpApi> APIS = List.of(new QueueApi());

    private Installed() {}
}
