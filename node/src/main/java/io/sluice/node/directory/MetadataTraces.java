/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.directory;

import io.sluice.cluster.metadata.ImageSnapshot;
import io.sluice.cluster.metadata.MetadataCodec;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.MetadataSnapshots;
import io.sluice.log.batch.Record;
import io.sluice.log.batch.Records;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.format.MetadataFormatException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the files of the metadata log tell about the voters of a data folder that does not store them. */
final class MetadataTraces {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataTraces.class);

    private final Set<Integer> brokers = new TreeSet<>();
    private final Set<Integer> founders = new TreeSet<>();
    private boolean hasGroups;

    private MetadataTraces() {}

    /** Unreadable files tell nothing. The replica reports or repairs them later. */
    static MetadataTraces read(Path folder) {
        MetadataTraces traces = new MetadataTraces();
        try {
            traces.readLog(folder);
            ImageSnapshot snapshot =
                    MetadataSnapshots.open(new NioLogFiles(), folder).latest();
            if (snapshot != null) {
                snapshot.image().records().forEach(traces::add);
            }
            return traces;
        } catch (IOException | UncheckedIOException | MetadataFormatException unreadable) {
            LOG.debug("could not look for the voters in {}", folder, unreadable);
            return new MetadataTraces();
        }
    }

    static boolean exist(Path folder) throws IOException {
        return files(folder, ".image").size() + files(folder, ".log").size() > 0;
    }

    /** Placement groups also name the voters that have not registered yet. */
    boolean showOnly(int broker) {
        return hasGroups && brokers.equals(Set.of(broker));
    }

    /** The voters of the first start; empty if the log has lost its beginning. */
    List<Integer> founders() {
        return List.copyOf(founders);
    }

    private void readLog(Path folder) throws IOException {
        boolean fromStart = false;
        for (Path segment : files(folder, ".log")) {
            for (Record record : Records.in(ByteBuffer.wrap(Files.readAllBytes(segment)))) {
                fromStart |= record.offset() == 0;
                add(MetadataCodec.decode(record.value()));
                if (fromStart && hasGroups && founders.isEmpty()) {
                    founders.addAll(brokers);
                }
            }
        }
    }

    private void add(MetadataRecord record) {
        if (record instanceof MetadataRecord.PlacementGroupsSet placement) {
            hasGroups = true;
            placement.groups().forEach(brokers::addAll);
        } else if (record instanceof MetadataRecord.BrokerRegistered broker) {
            brokers.add(broker.id());
        }
    }

    private static List<Path> files(Path folder, String suffix) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file ->
                            file.toString().endsWith(suffix) && file.toFile().length() > 0)
                    .sorted()
                    .toList();
        }
    }
}
