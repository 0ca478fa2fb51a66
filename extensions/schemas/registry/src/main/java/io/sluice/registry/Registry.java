/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry;

import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.tier.ObjectStore;
import io.sluice.node.Node;
import io.sluice.node.Restorable;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.registry.change.Changes;
import io.sluice.registry.change.SchemasRestore;
import io.sluice.registry.encoding.SchemaEncoding;
import io.sluice.registry.store.ImageFollower;
import io.sluice.registry.store.NodeSchemas;
import io.sluice.registry.store.RegistryLimits;
import io.sluice.registry.store.SchemasBackup;
import io.sluice.registry.store.SchemasTopic;
import io.sluice.registry.validation.SchemaValidation;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The schema registry on one node. Until it is used, it has no thread and no subscription. */
public record Registry(
        ImageFollower follower,
        NodeSchemas schemas,
        Supplier<MetadataImage> metadata,
        Changes changes,
        RegistryLimits limits,
        SchemasBackup backup,
        SchemasRestore fromBackup,
        List<Object> forRecords)
        implements Service.Instance, Restorable {
    public static final Service SERVICE = new Service() {
        @Override
        public List<InternalTopic> topics() {
            return List.of(SchemasTopic.TOPIC);
        }

        @Override
        public Instance open(Node node, ServiceContext context) {
            var limits = new RegistryLimits(node.settings(), context.meters());
            var follower = new ImageFollower(node, context, limits);
            var changes = new Changes(node, context, follower, limits);
            var schemas = new NodeSchemas(follower, changes::catchUp, limits);
            return new Registry(
                    follower,
                    schemas,
                    node::metadata,
                    changes,
                    limits,
                    new SchemasBackup(node, context, follower),
                    new SchemasRestore(node, context, changes, follower),
                    List.of(new SchemaEncoding(node, context, schemas), new SchemaValidation(node, context, schemas)));
        }
    };

    @Override
    public List<Object> parts() {
        return Stream.concat(Stream.of(this), forRecords.stream()).toList();
    }

    @Override
    public void started(Service.Scheduler scheduler) {
        follower.start();
        scheduler.every(SchemasBackup.TICK_INTERVAL, backup::tick);
    }

    @Override
    public void restore(ObjectStore store) throws IOException {
        fromBackup.run(store);
    }
}
