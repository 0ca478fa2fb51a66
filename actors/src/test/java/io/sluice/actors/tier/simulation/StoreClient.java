/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import io.sluice.actors.tier.TierMistake;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectName;
import io.sluice.log.tier.ObjectStore;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/** The way of one process to the store. Requests are slow, fail, lose their answer, or take effect much later. */
final class StoreClient implements ObjectStore {
    /** What a request does in the store. */
    @FunctionalInterface
    interface Effect<T> {
        T apply() throws IOException;
    }

    /** A change that its sender has given up. */
    record Late(StoreClient sender, Effect<?> effect) {
        void takeEffect() throws IOException {
            sender.world.countIf(sender.closed, Occurrence.EFFECT_AFTER_THE_SENDERS_DEATH);
            try {
                effect.apply();
            } catch (ConflictException refused) {
                sender.world.note("      store refuses a late manifest");
            }
        }
    }

    private final Simulation simulation;
    private final World world;
    private final Bucket bucket;
    private final Consumer<ObjectName> onUploaded;
    private boolean closed;

    StoreClient(Simulation simulation, Consumer<ObjectName> onUploaded) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.bucket = simulation.bucket;
        this.onUploaded = onUploaded;
    }

    private <T> T ask(Effect<T> request) throws IOException {
        if (!closed) {
            simulation.meanwhile();
        }
        if (closed || world.goesWrong(world.weather.failing / 3)) {
            throw new IOException("no connection");
        }
        T answer = request.apply();
        simulation.meanwhile();
        return answer;
    }

    private <T> T change(Effect<T> effect) throws IOException {
        return ask(() -> {
            if (!world.goesWrong(world.weather.failing)) {
                return effect.apply();
            }
            world.count(Occurrence.REQUEST_WITHOUT_AN_ANSWER);
            if (world.below(3) == 0) {
                effect.apply();
            } else {
                simulation.late.add(new Late(this, effect));
            }
            throw new IOException("timeout");
        });
    }

    @Override
    public void put(String key, Content content) throws IOException {
        ByteBuffer bytes = MemoryStore.bytesOf(content);
        Effect<Void> effect = () -> {
            bucket.put(key, bytes);
            return null;
        };
        world.countIf(content.position() > 0, Occurrence.UPLOAD_FROM_THE_MIDDLE_OF_A_SEGMENT);
        if (world.mistake == TierMistake.WRITES_THE_MANIFEST_BEFORE_THE_OBJECT) {
            simulation.late.add(new Late(this, effect));
        } else {
            change(effect);
        }
        if (world.mistake == TierMistake.EVICTS_BEFORE_THE_MANIFEST_IS_ACKNOWLEDGED) {
            ObjectName.parse(key.substring(bucket.objects.prefix().length())).ifPresent(onUploaded);
        }
    }

    @Override
    public String replace(String key, ByteBuffer bytes, String version) throws IOException {
        if (world.mistake == TierMistake.DELETES_OBJECTS_BEFORE_THE_START_HAS_MOVED) {
            long start = Manifest.decode(bytes.duplicate(), key).startOffset();
            for (Manifest.Entry entry : bucket.manifest().entries()) {
                if (entry.endOffset() <= start) {
                    delete(bucket.objects.key(entry.name()));
                }
            }
        }
        boolean forces = world.mistake == TierMistake.WRITES_THE_MANIFEST_WITHOUT_A_CONDITION;
        return change(() -> bucket.replace(bytes, forces ? bucket.objects.load().version() : version));
    }

    @Override
    public void delete(String key) throws IOException {
        change(() -> {
            bucket.delete(key);
            return null;
        });
    }

    @Override
    public Versioned get(String key, long position) throws IOException {
        return ask(() -> bucket.store.get(key, position));
    }

    @Override
    public void read(String key, long position, ByteBuffer into) throws IOException {
        // The buffer belongs to the thread, which here also runs whatever happens meanwhile.
        if (closed || world.goesWrong(world.weather.failing)) {
            throw new IOException("no connection");
        }
        bucket.store.read(key, position, into);
    }

    @Override
    public List<String> list(String prefix, String after) throws IOException {
        return ask(() -> bucket.store.list(prefix, after));
    }

    @Override
    public void close() {
        closed = true;
    }
}
