/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair.simulation;

import static io.sluice.actors.repair.simulation.History.MAGIC_AT;

import io.sluice.actors.simulation.Violation;
import io.sluice.log.Damage;
import io.sluice.log.LogView;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.log.segment.SegmentList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Damages segments, and finds out by their bytes alone of which batches a good copy is left. */
final class DiskFaults {
    private final Simulation simulation;

    DiskFaults(Simulation simulation) {
        this.simulation = simulation;
    }

    void changeByte(Machine machine) throws IOException {
        if (simulation.weather.compacted) {
            for (Path segment : segments(machine)) {
                if (moveIntoGap(machine, segment, content(machine, segment))) {
                    return;
                }
            }
        }
        Path file = anySegment(machine);
        byte[] bytes = file == null ? new byte[0] : content(machine, file);
        List<Batch> batches = intact(bytes);
        if (batches.isEmpty()) {
            return;
        }
        Batch batch = batches.get(simulation.below(batches.size()));
        int place = simulation.below(simulation.below(3) == 0 ? MAGIC_AT : batch.sizeInBytes());
        // Beyond the list of segments, recovery takes damage for a torn tail.
        boolean listed = batch.at() < listedBytes(machine, file);
        boolean needsFingerprint = place < MAGIC_AT && simulation.weather.compacted;
        if ((!listed && !machine.mayForget()) || (needsFingerprint && !hasFingerprint(machine, file))) {
            return;
        }
        String where = "byte " + place + " of " + History.describe(batch);
        bytes[batch.at() + place] ^= (byte) (1 << simulation.below(Byte.SIZE));
        strike(machine, file, bytes, Occurrence.CHANGED_BYTE, where);
    }

    /** A random bit rarely moves a batch so that it still fits between its neighbours. */
    private boolean moveIntoGap(Machine machine, Path file, byte[] bytes) throws IOException {
        long next = SegmentFiles.baseOffset(file.toString(), SegmentFiles.LOG_ENDING);
        for (Batch batch : intact(bytes)) {
            if (batch.baseOffset() > next && simulation.below(2) == 0 && hasFingerprint(machine, file)) {
                String where = History.describe(batch);
                ByteBuffer.wrap(bytes).putLong(batch.at(), batch.baseOffset() - 1);
                strike(machine, file, bytes, Occurrence.MOVED_BATCH, where);
                simulation.anyMachine().wipe(); // Only a follower that is far behind needs a compacted segment.
                return true;
            }
            next = batch.lastOffset() + 1;
        }
        return false;
    }

    /** It must cover the whole file, and other damage makes it useless. Later appends to the file are lost with it. */
    private boolean hasFingerprint(Machine machine, Path file) throws IOException {
        byte[] bytes = content(machine, file);
        return bytes.length == listedBytes(machine, file)
                && bytes.length
                        == intact(bytes).stream().mapToInt(Batch::sizeInBytes).sum()
                && (machine.mayForget() || segments(machine).stream().anyMatch(other -> other.compareTo(file) > 0));
    }

    boolean hasChangedHeader(Machine machine) {
        return segments(machine).stream().anyMatch(file -> hasChangedHeader(content(machine, file)));
    }

    /** In a compacted topic this can cost the whole segment, because the fingerprint does not tell the batch. */
    private boolean hasChangedHeader(byte[] bytes) {
        return simulation.weather.compacted
                && !search(bytes, Batch::isCrcValid).stream()
                        .allMatch(batch -> batch.magic() != BatchHeader.MAGIC_V2
                                || simulation.history.find(batch) != null
                                || History.isSubstitute(batch));
    }

    /** Only a loss of what the list of segments promises can be noticed. */
    void cut(Machine machine, Occurrence kind) throws IOException {
        Path file = anySegment(machine);
        byte[] bytes = file == null ? new byte[0] : content(machine, file);
        if (bytes.length == 0 || bytes.length > listedBytes(machine, file)) {
            return;
        }
        boolean last = segments(machine).stream().noneMatch(other -> other.compareTo(file) > 0);
        if (!last || (!machine.isUp() && (machine.stoppedCleanly || machine.mayForget()))) {
            List<Batch> batches = intact(bytes);
            int length = batches.isEmpty() || simulation.below(2) == 0
                    ? simulation.below(bytes.length)
                    : batches.get(simulation.below(batches.size())).at();
            strike(machine, file, Arrays.copyOf(bytes, kind == Occurrence.LOST_SEGMENT ? 0 : length), kind, "");
        }
    }

    private void strike(Machine machine, Path file, byte[] damaged, Occurrence kind, String where) throws IOException {
        List<History.Written> hit = written(content(machine, file));
        hit.removeAll(written(damaged));
        Map<History.Written, Integer> others = copies(machine);
        if (hasChangedHeader(content(machine, file))
                || (!simulation.weather.catastrophic && !others.keySet().containsAll(hit))) {
            return;
        }
        simulation.note("FAULT", machine.id, kind, file, where, "leaves", damaged.length, "bytes, hits", hit);
        if (kind == Occurrence.LOST_SEGMENT) {
            machine.disk.lose(file);
        } else {
            machine.disk.damage(file, damaged);
        }
        machine.wasDamaged = true;
        // An election may truncate the other copies of a batch that is not committed yet.
        hit.forEach(one -> one.destroyed |= !others.containsKey(one) || !simulation.history.isCommitted(one));
        simulation.count(kind);
        simulation.countIf(
                hit.stream().anyMatch(one -> others.getOrDefault(one, 0) == 1), Occurrence.FAULT_THAT_LEAVES_ONE_COPY);
    }

    /** Notes the batches whose last copy another kind of fault takes. */
    void during(Runnable fault) {
        Set<History.Written> before = copies(null).keySet();
        fault.run();
        before.removeAll(copies(null).keySet());
        before.forEach(one -> one.destroyed = true);
    }

    /** Also finds what readers do not look at, such as a changed epoch. */
    void requireIntact(Machine machine) {
        if (machine.disk.list(Machine.FOLDER).stream()
                .anyMatch(file -> file.name().endsWith(".swap"))) {
            return; // Compaction has replaced files that it has not deleted yet.
        }
        History history = simulation.history;
        for (Path file : segments(machine)) {
            for (Batch batch : Batch.in(ByteBuffer.wrap(content(machine, file)))) {
                boolean mayBeDeleted = SegmentFiles.baseOffset(file.toString(), SegmentFiles.LOG_ENDING)
                        < Math.max(history.start, machine.replica.log.view().logStartOffset());
                Violation.unless(
                        history.find(batch) != null || History.isSubstitute(batch) || mayBeDeleted,
                        "damage is left: %s has %s",
                        machine,
                        History.describe(batch));
            }
        }
    }

    /** By the bytes on a disk: the producers whose last transactional batch below an offset is no marker. */
    int openTransactions(Machine machine, long offset) {
        Map<Long, Boolean> open = new HashMap<>();
        for (Path file : segments(machine)) {
            for (Batch batch : search(content(machine, file), one -> one.isTransactional() && one.isCrcValid())) {
                if (batch.baseOffset() < offset
                        && (simulation.history.find(batch) != null || History.isSubstitute(batch))) {
                    open.put(batch.producerId(), !batch.isControl());
                }
            }
        }
        return Collections.frequency(open.values(), true);
    }

    /** Each committed batch that the faults have spared is still on some disk. */
    void requireCopies() {
        Set<History.Written> left = copies(null).keySet();
        History history = simulation.history;
        for (long offset = history.start; offset < history.end(); offset++) {
            if (!left.contains(history.at(offset))) {
                history.requireDispensable(offset, offset + 1, "every disk");
            }
        }
    }

    /** No disk has an intact batch of this part of a log. */
    boolean isLost(LogView log, Damage range) {
        return copies(null).keySet().stream()
                .map(one -> one.batch)
                .noneMatch(batch -> range.overlaps(batch.baseOffset(), batch.lastOffset() + 1)
                        && batch.leaderEpoch() == log.epochAt(batch.lastOffset()));
    }

    private Map<History.Written, Integer> copies(Machine except) {
        Map<History.Written, Integer> copies = new HashMap<>();
        for (Machine machine : simulation.machines) {
            if (!machine.equals(except)) {
                for (Path file : segments(machine)) {
                    written(content(machine, file)).forEach(one -> copies.merge(one, 1, Integer::sum));
                }
            }
        }
        return copies;
    }

    private List<History.Written> written(byte[] bytes) {
        if (hasChangedHeader(bytes)) {
            return new ArrayList<>();
        }
        return intact(bytes).stream().map(simulation.history::find).collect(Collectors.toCollection(ArrayList::new));
    }

    private List<Batch> intact(byte[] bytes) {
        return search(bytes, batch -> simulation.history.find(batch) != null);
    }

    private static List<Batch> search(byte[] bytes, Predicate<Batch> wanted) {
        List<Batch> found = new ArrayList<>();
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        for (int at = 0; at <= bytes.length - BatchHeader.SIZE; ) {
            Batch batch = new Batch(buffer, at);
            int size = batch.sizeInBytes();
            if (size >= BatchHeader.SIZE && size <= bytes.length - at && wanted.test(batch)) {
                found.add(batch);
                at += size;
            } else {
                at++;
            }
        }
        return found;
    }

    private Path anySegment(Machine machine) {
        List<Path> files = segments(machine);
        return files.isEmpty() ? null : files.get(simulation.below(files.size()));
    }

    private static List<Path> segments(Machine machine) {
        return machine.disk.list(Machine.FOLDER).stream()
                .filter(entry -> entry.name().endsWith(SegmentFiles.LOG_ENDING))
                .map(entry -> Path.of(entry.name()))
                .sorted()
                .toList();
    }

    private static byte[] content(Machine machine, Path file) {
        return machine.disk.readWhole(file).array();
    }

    private static int listedBytes(Machine machine, Path file) throws IOException {
        long base = SegmentFiles.baseOffset(file.toString(), SegmentFiles.LOG_ENDING);
        return new SegmentList(machine.disk, Machine.FOLDER)
                .read().extents().stream()
                        .filter(extent -> extent.baseOffset() == base)
                        .mapToInt(Extent::sizeBytes)
                        .sum();
    }
}
