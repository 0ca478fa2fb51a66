/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import static io.sluice.connect.install.Samples.jar;
import static io.sluice.connect.install.Samples.library;
import static io.sluice.connect.install.Samples.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.sluice.connect.install.Samples.Sink;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallFromMavenTest {
    private static final String SHOP = "org.example:shop:1.0";
    private static final String DRIVER = Catalog.driver("postgres").orElseThrow();

    private Machine machine;
    private FileRepository repository;

    @BeforeEach
    void aRepository(@TempDir Path folder) throws Exception {
        machine = new Machine(folder);
        repository = new FileRepository(machine);
    }

    @Test
    void dependenciesComeAlongExceptThoseOfTheWorkerAndOfTests() throws Exception {
        repository.publish(
                SHOP,
                jar(Sink.class),
                "org.example:core:1",
                "org.apache.kafka:kafka-clients:3",
                "org.example:mocks:1:test",
                "org.example:server:1:provided");
        repository.publish("org.example:core:1", library(), "org.other:core:1:runtime", "org.slf4j:slf4j-api:1");
        repository.publish("org.other:core:1", library());
        repository.publish("org.apache.kafka:kafka-clients:3", library(), "org.example:codec:1");
        repository.publish("org.example:codec:1", library());

        install(SHOP).succeeded();

        assertThat(machine.files())
                .containsExactly(
                        "shop/core-1.jar",
                        "shop/org.other.core-1.jar",
                        "shop/shop-1.0.jar",
                        "shop/sluice-services.jar");
    }

    @Test
    void theDriverOfMySqlComesOnlyOnRequestAndWithItsLicence() throws Exception {
        repository.publish(Catalog.driver("postgres").orElseThrow(), library());
        repository.publish(Catalog.driver("mysql").orElseThrow(), library());
        assertThat(install("jdbc").succeeded().err()).doesNotContain("GPL");
        assertThat(machine.path("local/com/mysql")).doesNotExist();

        Machine.Said said = machine.install("jdbc", "--with", "mysql", "--maven-settings", settings());

        assertThat(said.succeeded().err()).contains("MySQL's driver", "GPL");
        assertThat(machine.files())
                .anyMatch(file -> file.startsWith("jdbc/mysql-connector-j-"))
                .anyMatch(file -> file.startsWith("jdbc/postgresql-"));
    }

    @Test
    void aWrongOrMissingChecksumIsRefused() throws Exception {
        Path jar = repository.publish(SHOP, jar(Sink.class));
        Files.write(jar, jar(Samples.OtherSink.class));

        install(SHOP).refused(SHOP, "has a wrong checksum");
        Files.delete(Path.of(jar + ".sha1"));
        install(SHOP).refused(SHOP, "has a wrong checksum, or none");

        assertThat(machine.files()).isEmpty();
    }

    @Test
    void aChangedJarInTheLocalRepositoryIsRefused() throws Exception {
        repository.publish(SHOP, jar(Sink.class));
        install(SHOP).succeeded();
        Path cached = machine.write("local/org/example/shop/1.0/shop-1.0.jar", jar(Samples.OtherSink.class));

        install(SHOP).refused(cached + " has a wrong checksum");
    }

    @Test
    void aCachedJarWithoutAChecksumMustEqualThatOfTheRepository() throws Exception {
        repository.publish(SHOP, jar(Sink.class));
        install(SHOP).succeeded();
        Path cached = machine.path("local/org/example/shop/1.0/shop-1.0.jar");

        Files.delete(Path.of(cached + ".sha1"));

        install(SHOP).succeeded();
        Files.write(cached, jar(Samples.OtherSink.class));
        install(SHOP).refused(cached + " has no checksum, and differs");
        Files.move(machine.path("repository"), machine.path("gone"));
        install(SHOP).refused(cached + " has no checksum, and can't be downloaded");
    }

    @Test
    void aPinnedJarNeedsNeitherAChecksumFileNorARepository() throws Exception {
        Path jar = publishPinnedDriver();
        install("jdbc").succeeded();

        Files.delete(machine.path("local/" + machine.path("repository").relativize(jar) + ".sha1"));
        Files.move(machine.path("repository"), machine.path("gone"));

        install("jdbc").succeeded();
    }

    @Test
    void aRepositoryCannotReplaceAJarOfAShortName() throws Exception {
        publishPinnedDriver();

        repository.publish(DRIVER, jar(Sink.class));

        install("jdbc").refused("postgresql-", "does not have the SHA-256 value");
        assertThat(machine.files()).isEmpty();
    }

    @Test
    void onlyTheUserCanAddAJarToAShortName() throws Exception {
        repository.publish(SHOP, library());

        publishPinnedDriver(SHOP);

        install("jdbc").refused("the repository adds " + SHOP + " to jdbc");
        machine.install("jdbc", "--with", SHOP, "--maven-settings", settings()).succeeded();
    }

    @Test
    void everyDownloadOfTheCatalogIsPinned() {
        assertThat(new Catalog(machine.path("lib")).downloads().stream().flatMap(List::stream))
                .as("extensions/connect/README.md says how to renew the checksums")
                .isSubsetOf(Checksums.bundled().pinned().keySet());
    }

    @Test
    void aMissingDependencyIsNamedAndFoundOnceItIsThere() throws Exception {
        repository.publish(SHOP, jar(Sink.class), "org.example:core:1");

        install(SHOP).refused("org.example:core:1 is not in file:", "settings.xml");

        repository.publish("org.example:core:1", library());
        install(SHOP).succeeded();
    }

    @Test
    void whatWasDownloadedOnceNeedsNoRepository() throws Exception {
        repository.publish(SHOP, jar(Sink.class));
        install(SHOP).succeeded();
        Files.move(machine.path("repository"), machine.path("gone"));

        Machine.Said said = install(SHOP).succeeded();

        assertThat(said.out()).contains("already installed");
        assertThat(said.err()).isEmpty();
    }

    @Test
    void offlineNothingIsDownloaded() throws Exception {
        repository.publish(SHOP, jar(Sink.class));
        String settings = repository.settings(repository.url(), "<offline>true</offline>");

        machine.install(SHOP, "--maven-settings", settings).refused(SHOP, "says offline");
    }

    @Test
    void aRepositoryOfAnActiveProfileIsUsed() throws Exception {
        repository.publish(SHOP, jar(Sink.class));
        String profile = """
                <profiles><profile><id>ours</id>
                  <repositories><repository><id>vendor</id><url>%s</url></repository></repositories>
                </profile></profiles>
                <activeProfiles><activeProfile>ours</activeProfile></activeProfiles>
                """.formatted(repository.url());
        Path settings =
                Path.of(repository.settings(machine.path("empty").toUri().toString(), profile));
        String xml = Files.readString(settings).replace("<mirrorOf>*", "<mirrorOf>*,!vendor");
        Files.writeString(settings, "\uFEFF" + xml.replace("\n", "\r\n"));

        machine.install(SHOP, "--maven-settings", settings.toString()).succeeded();
    }

    @Test
    void aBrokenSettingsFileIsNamedWithoutItsText() throws Exception {
        String settings = repository.settings(repository.url(), "<servers><server><password>hush&</password>");

        Machine.Said said = machine.install(SHOP, "--maven-settings", settings);

        said.refused("settings.xml, line ", "is not valid XML");
        assertThat(said.err()).doesNotContain("hush");
    }

    @Test
    void aSettingsFileThatIsCutOffIsNamedWithoutItsText() throws Exception {
        Path settings = machine.write("cut.xml", text("<settings><servers><server><password>hush</password>"));

        Machine.Said said = machine.install(SHOP, "--maven-settings", settings.toString());

        assertThat(said.err()).doesNotContain("hush");
        said.refused("cut.xml is empty or cut off");
    }

    @Test
    void aSettingsFileInUtf16IsNamedAsThat() throws Exception {
        Path settings = Path.of(settings());
        Files.writeString(settings, "\uFEFF" + Files.readString(settings), StandardCharsets.UTF_16LE);

        machine.install(SHOP, "--maven-settings", settings.toString()).refused("settings.xml is saved as UTF-16");
    }

    @Test
    void anUnreachableMirrorIsNamedWithoutItsPassword() throws Exception {
        String address = "127.0.0.1:" + ReservedPorts.next();
        String settings = repository.settings("http://ann:hush@" + address + "/", "");

        Machine.Said said = machine.install(SHOP, "--maven-settings", settings);

        said.refused("can't fetch " + SHOP + " from http://" + address, "proxies");
        assertThat(said.err()).doesNotContain("hush");
    }

    @Test
    void aMirrorWithALoginIsReachedThroughAProxy() throws Exception {
        repository.publish(SHOP, jar(Sink.class));
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", this::serve);
        proxy.start();
        try {
            String more = """
                    <proxies><proxy><id>out</id><host>127.0.0.1</host><port>%d</port></proxy></proxies>
                    <servers><server><id>company</id><username>ann</username><password>hush</password></server></servers>
                    """.formatted(proxy.getAddress().getPort());
            // Nobody listens at the mirror's own port.
            String settings = repository.settings("http://127.0.0.1:" + ReservedPorts.next() + "/repository", more);

            machine.install(SHOP, "--maven-settings", settings).succeeded();
        } finally {
            proxy.stop(0);
        }
    }

    private Path publishPinnedDriver(String... dependencies) throws Exception {
        Path jar = repository.publish(DRIVER, library(), dependencies);
        machine.pinned.put(DRIVER, Checksums.digest("SHA-256", jar));
        return jar;
    }

    private void serve(HttpExchange exchange) throws IOException {
        List<String> login = List.of("Basic " + Base64.getEncoder().encodeToString(text("ann:hush")));
        Path file = machine.path(exchange.getRequestURI().getPath().substring(1));
        if (!login.equals(exchange.getRequestHeaders().get("Authorization"))) {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"company\"");
            exchange.sendResponseHeaders(401, -1);
        } else if (Files.isRegularFile(file)) {
            exchange.sendResponseHeaders(200, Files.size(file));
            Files.copy(file, exchange.getResponseBody());
        } else {
            exchange.sendResponseHeaders(404, -1);
        }
        exchange.close();
    }

    private Machine.Said install(String source) throws IOException {
        return machine.install(source, "--maven-settings", settings());
    }

    private String settings() throws IOException {
        return repository.settings(repository.url(), "");
    }
}
