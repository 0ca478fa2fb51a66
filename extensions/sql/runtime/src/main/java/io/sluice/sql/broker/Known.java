/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What the node knew when a request arrived. It saves the first statement its requests to the broker.
 *
 * @param metadata changes with every topic, user and ACL
 * @param catalogEnd null unless the node leads the catalog
 * @param ends by the id of a topic, the end of the committed records in each partition. Only for tables that were looked
 *     up lately, and of which the node leads all partitions
 */
public record Known(long metadata, Long catalogEnd, Map<UUID, List<Long>> ends) {}
