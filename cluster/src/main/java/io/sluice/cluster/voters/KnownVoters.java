/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.voters;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.StartupException;
import io.sluice.log.file.DiskReserve;
import io.sluice.log.file.LogFiles;
import io.sluice.log.file.NioLogFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest committed set of voters that this node has heard of, from its metadata or from another node. The metadata can be read only
 * after an election, and an election needs the voters, so they also have a file of their own.
 *
 * <p>This class is thread-safe. Reading never blocks.
 */
public final class KnownVoters {
    private static final Logger LOG = LoggerFactory.getLogger(KnownVoters.class);

    private final VotersFile file;
    private final List<Consumer<ReplicaSet>> listeners = new CopyOnWriteArrayList<>();
    private volatile ReplicaSet current;
    private volatile boolean stored;
    private LogFiles files = new NioLogFiles();
    private int warnedVersion = -1;

    private KnownVoters(VotersFile file) {
        this.file = file;
        this.current = file.read().orElse(null);
        this.stored = current != null;
    }

    /** @throws StartupException if the file exists and can't be read */
    public static KnownVoters open(Path dataDirectory) {
        return new KnownVoters(new VotersFile(dataDirectory));
    }

    /** A node with a full disk must follow the metadata, or no topic could be deleted from it. */
    public synchronized void useReserve(DiskReserve reserve) {
        files = new NioLogFiles(reserve).essential();
    }

    /** Empty until a set is stored or assumed. */
    public Optional<ReplicaSet> current() {
        return Optional.ofNullable(current);
    }

    /** The node ids of {@link #current}, the preferred controller first; empty while it is. */
    public List<Integer> ids() {
        return current().map(ReplicaSet::voters).orElse(List.of());
    }

    /** Whether {@link #current} is in the data directory, and not just assumed. */
    public boolean isStored() {
        return stored;
    }

    /** Takes these for the founding voters, unless a set is stored. They may be a typo, so they stay in memory. */
    public synchronized void assume(List<Integer> founders) {
        if (!stored) {
            adopt(ReplicaSet.first(founders), false);
        }
    }

    /**
     * Forces a committed set to disk and then adopts it, unless the stored one is as new. Blocks only if the set is news.
     *
     * @return false if the file could not be written. This is logged, and nothing has changed
     */
    public synchronized boolean learn(ReplicaSet set) {
        if (stored && set.version() <= current.version()) {
            return true;
        }
        try {
            file.write(files, set);
        } catch (IOException failure) {
            if (warnedVersion != set.version()) {
                warnedVersion = set.version();
                LOG.warn("could not store the voters {}; check the disk: {}", set.voters(), failure.toString());
            }
            return false;
        }
        if (set.version() > 0) {
            LOG.info("the voters are now {} (version {})", set.voters(), set.version());
        }
        adopt(set, true);
        return true;
    }

    /** Only before the node starts. */
    public synchronized void forget() throws IOException {
        file.delete();
        current = null;
        stored = false;
    }

    private void adopt(ReplicaSet set, boolean isStored) {
        boolean differs = !set.equals(current);
        current = set;
        stored = isStored;
        if (differs) {
            listeners.forEach(listener -> listener.accept(set));
        }
    }

    /** The listener gets each later set, in order, on the thread that brought it. It must not block. */
    public void onChange(Consumer<ReplicaSet> listener) {
        listeners.add(listener);
    }
}
