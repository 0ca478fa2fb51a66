/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.change;

import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.RestoreSource;
import io.sluice.cluster.metadata.Restores;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogCorruptException;
import io.sluice.log.tier.ObjectStore;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.registry.store.ImageFollower;
import io.sluice.registry.store.SavedSchemas;
import io.sluice.registry.store.SchemasTopic;
import io.sluice.registry.store.StoredRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes {@link SavedSchemas} to the topic of a cluster that is being restored. It blocks, and can be repeated. */
public record SchemasRestore(Node node, ServiceContext context, Changes changes, ImageFollower follower) {
    private static final Logger LOG = LoggerFactory.getLogger(SchemasRestore.class);

    /** A change is one batch. A larger record is written alone. */
    private static final int CHANGE_CHARACTERS = 256 << 10;

    public void run(ObjectStore store) throws IOException {
        if (SchemasTopic.isForeign(node.metadata())) {
            return; // An earlier attempt has taken the last step, or a whole backup has another registry's topic.
        }
        try {
            if (RestoreSource.of(context.images().image()).isPresent()) {
                raiseNextId(store);
            } else {
                restore(read(store));
            }
        } catch (ObjectStore.NoSuchObjectException none) {
            LOG.info("The store has no schemas. If the lost cluster had some, import them with their ids.");
        } catch (LogCorruptException damaged) {
            LOG.error("The schemas are not restored, so import them with their ids: {}", damaged.getMessage());
        } catch (CompletionException refused) {
            throw new IOException(
                    "the schemas can't be written: " + refused.getCause().getMessage(), refused);
        }
    }

    private static SavedSchemas read(ObjectStore store) throws IOException {
        return SavedSchemas.decode(store.get(SavedSchemas.KEY, 0).bytes());
    }

    /** A whole backup has brought the topic back, but the lost cluster may have imported higher ids since. */
    private void raiseNextId(ObjectStore store) throws IOException {
        if (!changes.catchUp().join()) {
            throw new IOException("the schemas are still being loaded");
        }
        int usedId = follower.image().highestId();
        try {
            usedId = Math.max(usedId, read(store).highestId());
        } catch (ObjectStore.NoSuchObjectException none) {
            LOG.debug("The store has no schemas beside those of the backup.");
        } catch (LogCorruptException damaged) {
            LOG.warn(
                    "If schemas were imported after the backup, import them again before you register new ones: {}",
                    damaged.getMessage());
        }
        int restores = Restores.count(context.images().image());
        int highestId = LostIds.highestAfter(usedId, restores);
        if (highestId > LostIds.highest(restores)) {
            write(List.of(StoredRecord.highestId(highestId)));
        }
    }

    private void restore(SavedSchemas saved) throws IOException {
        int highestId = LostIds.highestAfter(
                saved.highestId(), Restores.count(context.images().image()));
        List<StoredRecord> part = new ArrayList<>(List.of(StoredRecord.highestId(highestId)));
        int characters = 0;
        for (StoredRecord record : saved.records()) {
            int size = record.key().length() + record.value().length();
            if (characters + size > CHANGE_CHARACTERS) {
                write(part);
                part = new ArrayList<>();
                characters = 0;
            }
            part.add(record);
            characters += size;
        }
        write(part);
        if (saved.isForeign()) {
            disown();
        }
    }

    private void write(List<StoredRecord> records) throws IOException {
        if (!node.metadata().tier().restoring()) {
            throw new IOException("another controller has finished the restore");
        }
        changes.submit(new Change.Restore(records)).join();
    }

    private void disown() throws IOException {
        var owner = new Controller.ConfigOp(SchemasTopic.OWNER, Controller.Operation.SET, "other");
        var change =
                new Controller.ConfigChange(Controller.ResourceType.TOPIC, SchemasTopic.NAME, false, List.of(owner));
        Controller.ConfigResult result = node.controller()
                .alterConfigs(List.of(change), false)
                .toCompletableFuture()
                .join()
                .get(0);
        if (result.error() != ErrorCode.NONE) {
            throw new IOException("the topic _schemas can't be handed back to its registry: " + result.error());
        }
    }
}
