/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.broker.JvmOptions;
import io.sluice.system.broker.SluiceProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One node of a {@link TestCluster}: its process, or several of them one after the other; its data directory; what is done to it.
 */
public final class TestNode {
    private static final String JAVA_OPTIONS =
            " -Xmx384m -XX:+UseSerialGC -Daws.disableEc2Metadata=true -Dsluice.boot.id=";
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final int ENDED_BY_ITSELF = 1;
    private static final int SLOW_DISK_WRITES_A_SECOND = 20;
    private static final int PULSES_EVERY_MS = 100;
    private static final int PULSE_MS = 10;

    private final int id;
    private final Network network;
    private final Path folder;
    private final Map<String, String> settings;
    private final Optional<Security> security;
    private final HttpClient client;
    private final String seeds;
    private String voters;
    private final ScheduledExecutorService pulses;
    private final List<SluiceProcess> processes = new ArrayList<>();
    private UUID boot = UUID.randomUUID();
    private SlowDisk slowDisk;
    private Optional<MemoryDisk> memoryDisk = Optional.empty();
    private Optional<LoopDisk> loopDisk = Optional.empty();
    private List<ScheduledFuture<?>> pulse = List.of();
    private boolean paused;

    /** It has served, and nobody has ended it since. */
    private boolean meantToRun;

    TestNode(
            int id,
            Network network,
            Path folder,
            String seeds,
            String voters,
            Map<String, String> settings,
            Optional<Security> security,
            ScheduledExecutorService pulses) {
        this.id = id;
        this.network = network;
        this.folder = folder;
        this.seeds = seeds;
        this.voters = voters;
        this.settings = Map.copyOf(settings);
        this.security = security;
        this.client = security.map(Security::httpClient).orElseGet(HttpClient::newHttpClient);
        this.pulses = pulses;
    }

    /** Its number. */
    public int id() {
        return id;
    }

    /** {@code host:port} for clients. */
    public String kafka() {
        return network.kafka(id);
    }

    /** Its URL, the same after a restart. */
    public String http() {
        return (security.isPresent() ? "https://" : "http://") + network.http(id);
    }

    /** How often it was started. */
    public synchronized int starts() {
        return processes.size();
    }

    /** Where its data is. */
    public Path data() {
        return memoryDisk
                .map(MemoryDisk::data)
                .or(() -> loopDisk.map(LoopDisk::data))
                .orElseGet(this::dataInFolder);
    }

    private Path dataInFolder() {
        return folder.resolve("data-" + id);
    }

    /** Its next starts have seeds, but no {@code --voters}. */
    synchronized void omitVoters() {
        voters = "";
    }

    /** What it logs, over all its processes. */
    Path log() {
        return folder.resolve("node-" + id + ".log");
    }

    String logged() {
        try {
            return Files.readString(log());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All its processes so far. */
    List<SluiceProcess> processes() {
        return List.copyOf(processes);
    }

    /** Whether it runs, paused or not. */
    public synchronized boolean isRunning() {
        return !processes.isEmpty() && current().isAlive();
    }

    /** Whether it runs and has said that it serves. */
    public synchronized boolean isReady() {
        boolean ready = isRunning() && current().isReady();
        meantToRun |= ready;
        return ready;
    }

    /**
     * Does what a supervisor of processes does: a node that has ended by itself, as one does that is cut off from the others, is started again.
     */
    synchronized void supervise() {
        if (meantToRun && !isRunning()) {
            int code = current().awaitEnd();
            System.out.println(this + " has ended by itself with exit code " + code);
            meantToRun = false;
            if (code == ENDED_BY_ITSELF) {
                launch();
            }
        }
    }

    /** Fails if it has ended before it served, because {@link #supervise} does not start it again then. */
    synchronized void assertNotEnded() {
        if (!meantToRun && !isRunning()) {
            throw new AssertionError(this + " has ended with exit code "
                    + current().awaitEnd() + "; it said: " + current().output());
        }
    }

    /** Starts it, and does not wait. */
    public synchronized void launch() {
        assertThat(isRunning()).as("node %d runs", id).isFalse();

        var builder = SluiceProcess.in(data())
                .host(network.host(id))
                .port(network.kafkaPort(id))
                .httpPort(network.httpPort(id))
                .option("--node", id)
                .option("--akka", network.host(id) + ":" + network.akkaPort(id))
                .option("--log-level", "info")
                .option("--log-file", log())
                .javaOptions(JvmOptions.SLUICE + JAVA_OPTIONS + boot + " " + network.javaOptions(id))
                .within(network.wrapper(id));
        if (!seeds.isEmpty()) {
            builder.option("--seeds", seeds);
            if (!voters.isEmpty()) {
                builder.option("--voters", voters);
            }
        }
        security.ifPresent(files -> builder.option("--config", files.ofNode(id)));
        network.settings(id).forEach(builder::set);
        settings.forEach(builder::set);
        try {
            processes.add(builder.launch());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        paused = false;
    }

    /** Waits until it serves. */
    public void awaitReady() {
        current().awaitReady();
        assertThat(isReady()).as("%s is ready", this).isTrue();
    }

    /** Starts it and waits until it serves. */
    public void start() {
        launch();
        awaitReady();
    }

    /** kill -9. What it wrote stays, for the kernel has it. */
    public synchronized void kill() {
        meantToRun = false;
        current().kill();
        undoSlowness();
    }

    /** SIGTERM; the exit code of a clean stop is 0. */
    public synchronized int stop() {
        meantToRun = false;
        resume();
        return current().stop();
    }

    /** SIGTERM, without waiting. */
    public synchronized void askToStop() {
        meantToRun = false;
        current().askToStop();
    }

    /** SIGSTOP: it stands still, its connections stay. */
    public void pause() {
        current().signal("STOP");
        paused = true;
    }

    /** SIGCONT, if it is paused. */
    public void resume() {
        if (paused && isRunning()) {
            current().signal("CONT");
        }
        paused = false;
    }

    /** Lets it run a tenth of the time only, in pulses. */
    public void slowDown() {
        pulse = List.of(every(0, "CONT"), every(PULSE_MS, "STOP"));
    }

    private ScheduledFuture<?> every(int afterMs, String signal) {
        SluiceProcess process = current();
        Runnable send = () -> {
            if (process.isAlive()) {
                process.signal(signal);
            }
        };
        return pulses.scheduleAtFixedRate(send, afterMs, PULSES_EVERY_MS, TimeUnit.MILLISECONDS);
    }

    /** A signal that is being sent just now must not come after what is done next. */
    private void awaitPulses() {
        try {
            pulses.submit(() -> {}).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Whether its disk can be slowed down here. */
    public boolean canSlowDisk() {
        return memoryDisk.isEmpty() && SlowDisk.available(data().getParent());
    }

    /** Lets its disk take few writes a second. */
    public void slowDownDisk() {
        slowDisk = SlowDisk.of(current().pid(), data().getParent(), SLOW_DISK_WRITES_A_SECOND);
    }

    /** Gives it a disk that can be filled but not slowed down, if this user may mount one. Call this before its first start. */
    public void useMemoryDisk() {
        memoryDisk = MemoryDisk.mount();
    }

    /** Whether {@link #fillDisk} works. */
    public boolean canFillDisk() {
        return memoryDisk.isPresent();
    }

    /** Takes all free space of its disk until the cluster is healed. */
    public void fillDisk() {
        memoryDisk.orElseThrow().fill();
    }

    void freeDisk() {
        memoryDisk.ifPresent(MemoryDisk::free);
    }

    /** Gives it a disk for {@link TestCluster#cutPower}, if this machine can mount one. Call this before its first start. */
    public void useLoopDisk() {
        loopDisk = LoopDisk.mount(folder.resolve("disk-" + id + ".ext4"));
    }

    /** Whether {@link TestCluster#cutPower} works. */
    public boolean canLosePower() {
        return loopDisk.isPresent();
    }

    /** Cuts the power of its disk, kills it, and prepares the next boot. It must be paused, so that it cannot react to the failing disk. */
    synchronized void losePower() {
        current().awaitPaused();
        loopDisk.orElseThrow().cutPower();
        kill();
        loopDisk.orElseThrow().restorePower();
        boot = UUID.randomUUID();
    }

    /** Moves its data from its own disk to the cluster's folder. */
    void unmountDisk() {
        memoryDisk.ifPresent(disk -> disk.unmount(dataInFolder()));
        memoryDisk = Optional.empty();
        loopDisk.ifPresent(disk -> disk.unmount(dataInFolder()));
        loopDisk = Optional.empty();
    }

    /** Ends pauses and slowness of any kind. */
    public void undoSlowness() {
        if (slowDisk != null) {
            slowDisk.close();
            slowDisk = null;
        }
        if (!pulse.isEmpty()) {
            pulse.forEach(signals -> signals.cancel(false));
            awaitPulses();
            pulse = List.of();
            paused = true; // by the last pulse, perhaps
        }
        resume();
    }

    /** Deletes all its data. It must not run. */
    public void wipe() {
        assertThat(isRunning()).as("node %d runs", id).isFalse();
        Folders.delete(data());
    }

    /** The replicas that its state file knows. */
    ReplicaStates replicaStates() throws IOException {
        return ReplicaStates.of(data());
    }

    /** The run of the kernel that it believes to be in, as it writes it down. */
    UUID boot() {
        return UUID.nameUUIDFromBytes(boot.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** The value of a metric by its name in its metrics file, at most a second old; NaN if it is not there. */
    public double metric(String name) {
        return lines("metrics")
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .findFirst()
                .orElse(Double.NaN);
    }

    /** Its health file, at most a second old; empty if there is none. */
    public String health() {
        return lines("health").collect(Collectors.joining("\n"));
    }

    private Stream<String> lines(String file) {
        try {
            return Files.readAllLines(data().resolve(file)).stream();
        } catch (NoSuchFileException notThere) {
            return Stream.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What it counts itself, as it wrote it down last, and if it runs, what the kernel counts: memory, bytes read and written, open files. */
    String counters() {
        return Counters.of(data()) + (isRunning() ? Counters.of(current().pid()) : "");
    }

    /** Its engines. */
    public Stream<ProcessHandle> children() {
        return ProcessHandle.of(current().pid()).stream().flatMap(ProcessHandle::children);
    }

    /** The process that runs, or ran last. */
    synchronized SluiceProcess current() {
        return processes.get(processes.size() - 1);
    }

    /** Sends JSON to a route. Returns the body of the response, whatever its status is. */
    public JsonNode post(String path, String json) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(http() + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    public JsonNode get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(http() + path)));
    }

    private JsonNode send(HttpRequest.Builder builder) throws IOException, InterruptedException {
        security.ifPresent(files -> builder.header("Authorization", files.authorization()));
        HttpRequest request = builder.version(HttpClient.Version.HTTP_1_1).build();
        return JSON.readTree(
                client.send(request, HttpResponse.BodyHandlers.ofString()).body());
    }

    @Override
    public String toString() {
        return "node " + id;
    }
}
