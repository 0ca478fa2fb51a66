/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import io.sluice.system.checker.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.TopicPartition;

/** Writes one record at a time, and never sends it again. Its subclasses speak the protocols. */
abstract class SingleWriter extends SteppingClient {
    private static final Duration PAUSE = Duration.ofMillis(50);

    final Workload.Options options;
    private int life;
    private long number;

    SingleWriter(String name, Workload.Options options, List<Endpoints> nodes, Recorder recorder) {
        super(name, nodes, PAUSE, recorder, options.seed() + name.hashCode());
        this.options = options;
    }

    /** Returns the acknowledged offset, or -1 if the protocol does not tell it. */
    abstract long write(TopicPartition partition, String value)
            throws IOException, ExecutionException, TimeoutException, InterruptedException;

    @Override
    final boolean step() throws IOException, ExecutionException, TimeoutException, InterruptedException {
        TopicPartition partition = options.partitions().get(random.nextInt(options.partitionCount()));
        String self = this + "." + life;
        String value = self + "-" + number++;
        recorder.add(new Event.Sent(recorder.now(), self, partition.toString(), value));
        try {
            long offset = write(partition, value);
            recorder.add(new Event.Acknowledged(recorder.now(), self, partition.toString(), value, offset));
            return true;
        } catch (IOException | ExecutionException | TimeoutException | RuntimeException e) {
            recorder.add(new Event.Failed(recorder.now(), self, partition.toString(), value, false, e.toString()));
            life++; // The record may still arrive after later ones, so those get another producer's name.
            throw e;
        }
    }
}
