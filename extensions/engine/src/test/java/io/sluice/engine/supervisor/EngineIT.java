/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import static io.sluice.engine.proxy.EngineProxy.IfStopped.REFUSE;
import static io.sluice.engine.proxy.EngineProxy.IfStopped.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.headers.RawHeader;
import akka.stream.javadsl.Sink;
import io.sluice.engine.child.Child;
import io.sluice.engine.proxy.EngineProxy;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.settings.value.Principal;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The supervisor and the proxy with a real child, {@link EchoEngine}. */
class EngineIT {
    private static final long LONG = Patience.WITHIN.toMillis();
    private static final Principal ALICE = Principal.user("alice ä");

    private static ActorSystem<Void> system;
    private static Path jar;

    @TempDir
    Path data;

    private final EngineStatus status = new EngineStatus();
    private final List<String> options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1"));
    private Engine engine;
    private EngineProxy proxy;

    private final class Echo implements EngineProgram {
        @Override
        public String name() {
            return "echo";
        }

        @Override
        public String title() {
            return "echo engine";
        }

        @Override
        public Optional<String> obstacle() {
            return Optional.empty();
        }

        @Override
        public CompletionStage<Launch> prepare() {
            return CompletableFuture.completedFuture(new Launch(jar, options, Map.of("secret", "sesäme"), Set.of()));
        }

        @Override
        public Optional<String> outdated() {
            return Optional.empty();
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        system = ActorSystem.create(Behaviors.empty(), "engines");
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, EchoEngine.class.getName());
        attributes.put(Attributes.Name.CLASS_PATH, placeOf(EchoEngine.class) + " " + placeOf(Child.class));
        jar = folder.resolve("echo.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    }

    private static String placeOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().toString();
    }

    @AfterAll
    static void stop() {
        system.terminate();
    }

    @AfterEach
    void close() {
        join(engine.close());
    }

    private void open(long silenceMs, long delayMs) {
        open(new Timing(LONG, LONG, 20, silenceMs, LONG, delayMs, delayMs, LONG, LONG));
    }

    private void open(Timing timing) {
        EngineProgram echo = new Echo();
        var supervisor = Supervisor.create(echo, timing, data, status, InstantSource.system());
        String name = UUID.randomUUID().toString();
        engine = new Engine(echo, status, system.systemActorOf(supervisor, name, DispatcherSelector.blocking()));
        proxy = new EngineProxy(engine, system, Json.MAPPER);
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private CompletionStage<EngineProxy.Answer> get(String path, EngineProxy.IfStopped ifStopped) {
        return proxy.call(HttpRequest.GET(path), ALICE, ifStopped);
    }

    private static Problem problemOf(CompletionStage<?> call) {
        Throwable failure = join(call.handle((answer, thrown) -> thrown));
        assertThat(failure).hasCauseInstanceOf(ProblemException.class);
        return ((ProblemException) failure.getCause()).problem();
    }

    private ProcessHandle child() throws IOException {
        String pid = Files.readString(data.resolve("echo.pid")).split(" ", 2)[0];
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    @Test
    void aRequestStartsTheChildWhichGetsNoCredentialsOfTheClient() throws IOException {
        open(LONG, LONG);
        assertThat(problemOf(get("/", REFUSE)).detail()).isEqualTo("The echo engine is not running.");
        assertThat(data).isEmptyDirectory();
        HttpRequest request = HttpRequest.POST("/a%2Fb?c=d")
                .withEntity("body")
                .addHeader(RawHeader.create("Authorization", "Basic YTpi"))
                .addHeader(RawHeader.create("Cookie", "session=1"))
                .addHeader(RawHeader.create("Sluice-Principal", "User:admin"))
                .addHeader(RawHeader.create("X-Own", "kept"));

        EngineProxy.Answer answer = join(proxy.call(request, ALICE, START));

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.body().asText()).isEqualTo("/a%2Fb?c=d sesäme [User%3Aalice+%C3%A4] null kept body");
        ProcessHandle child = child();
        await().until(() -> status.heapUsedBytes > 0);
        join(engine.close());
        assertThat(child.isAlive()).isFalse();
        assertThat(data.resolve("echo.pid")).doesNotExist();
        assertThat(data.resolve("logs/echo.log")).hasContent("sluice-engine ready 1");
        assertThat(status.failures.sum()).isZero();
    }

    @Test
    void aStartThatTakesLongerThanTheIdleTimeStillServesItsRequest() {
        open(new Timing(1, LONG, 20, LONG, LONG, LONG, LONG, LONG, LONG));

        Engine.Address address = join(engine.awaitRunning());

        assertThat(address.port()).isPositive();
        assertThat(status.starts.sum()).isOne();
    }

    @Test
    void aReaderThatStopsHoldsTheChildBack() {
        open(LONG, LONG);
        var response = join(proxy.forward(HttpRequest.GET("/endless"), ALICE, START));

        var reader = response.entity().getDataBytes().runWith(Sink.queue(), system);

        assertThat(join(reader.pull())).isPresent();
        AtomicLong before = new AtomicLong();
        await().until(() -> {
            long sent = join(get("/sent", REFUSE)).body().asLong();
            return before.getAndSet(sent) == sent;
        });
        assertThat(before.get()).isLessThan(64 << 20);
        reader.cancel();
    }

    @Test
    void afterACrashRequestsGetTheReasonAndTheTimeToWait() {
        open(LONG, LONG);

        assertThat(problemOf(get("/fail", START)).kind()).isEqualTo(ProblemKind.ENGINE_DOWN);

        await().until(() -> engine.state() == EngineState.WAITING);
        Problem problem = problemOf(get("/", START));
        assertThat(problem.detail()).isEqualTo("The echo engine has failed: the disk is on fire.");
        assertThat((Integer) problem.more().get(Problem.RETRY_AFTER_MS)).isGreaterThan(1_000);
    }

    @Test
    void aChangeThatEndsInACrashMayHaveBeenCarriedOut() {
        open(LONG, LONG);

        assertThat(problemOf(proxy.call(HttpRequest.POST("/fail"), ALICE, START))
                        .kind())
                .isEqualTo(ProblemKind.TIMED_OUT);
    }

    @Test
    void aWrongOptionOfTheJvmIsNamed() {
        options.add("-Xmx12q");
        open(LONG, LONG);

        Problem problem = problemOf(get("/", START));

        assertThat(problem.detail())
                .isEqualTo("The echo engine has failed: exit code 1 after \"Invalid maximum heap size: -Xmx12q\".");
    }

    @Test
    void aChildThatAnswersNoProbeIsReplaced() throws IOException {
        open(500, 1);
        join(engine.awaitRunning());
        ProcessHandle first = child();

        CompletionStage<?> unused = get("/hang", REFUSE);

        await().until(() -> status.starts.sum() >= 2 && engine.state() == EngineState.RUNNING);
        assertThat(first.isAlive()).isFalse();
    }

    @Test
    void onlyTheOrphanInThePidFileIsKilled() throws IOException {
        open(LONG, LONG);
        join(engine.awaitRunning());
        ProcessHandle child = child();
        long startMs = child.info().startInstant().orElseThrow().toEpochMilli();
        long node = ProcessHandle.current().pid();
        Path file = data.resolve("other.pid");

        for (String noOrphan : List.of(startMs + " " + node, (startMs - 5_000) + " " + (node + 1), "damaged")) {
            Files.writeString(file, child.pid() + " " + noOrphan);
            assertThat(new PidFile(file).killOrphan()).isEmpty();
        }
        Files.writeString(file, child.pid() + " " + startMs + " " + (node + 1));

        assertThat(new PidFile(file).killOrphan()).contains(child.pid());
        await().until(() -> !child.isAlive());
    }
}
