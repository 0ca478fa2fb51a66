/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import static io.sluice.connect.install.Samples.jar;
import static io.sluice.connect.install.Samples.library;
import static io.sluice.connect.install.Samples.tarGz;
import static io.sluice.connect.install.Samples.text;
import static io.sluice.connect.install.Samples.zip;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.connect.install.Samples.OtherSink;
import io.sluice.connect.install.Samples.Sink;
import io.sluice.connect.install.Samples.TextConverter;
import io.sluice.connect.install.Samples.WithoutConstructor;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.SortedSet;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InstallFromFilesTest {
    private Machine machine;

    @BeforeEach
    void aMachine(@TempDir Path folder) throws Exception {
        machine = new Machine(folder);
    }

    @Test
    void aPluginIsOnDiskWhenTheCommandEnds() throws Exception {
        machine.write("shop.zip", zip(Map.of("lib/shop.jar", jar(Sink.class), "LICENSE", text("free"))));
        Path events = machine.path("forces.jfr");

        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            machine.install(machine.path("shop.zip")).succeeded();
            recording.dump(events);
        }

        assertThat(RecordingFile.readAllEvents(events))
                .extracting(
                        force -> Path.of(force.getString("path")).getFileName().toString())
                .contains("LICENSE")
                .containsSubsequence("shop.jar", "lib", "new", "plugins");
    }

    @ParameterizedTest
    @ValueSource(strings = {"zip", "tar.gz", "folder"})
    void everyFormGivesTheSamePlugin(String form) throws Exception {
        Map<String, byte[]> files = Map.of(
                "lib/shop.jar", jar(Sink.class),
                "lib/._shop.jar", text("attributes of macOS"),
                "lib/kafka-clients-3.9.0.jar", library(),
                "lib/slf4j-api-1.7.36.jar", library(),
                "lib/jcl-over-slf4j-1.7.36.jar", library(),
                "LICENSE", text("free"));
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            machine.write("shop-1.0.folder/" + file.getKey(), file.getValue());
        }
        machine.write("shop-1.0.zip", zip(files));
        machine.write("shop-1.0.tar.gz", tarGz(files));

        Machine.Said said = machine.install(machine.path("shop-1.0." + form)).succeeded();

        assertThat(said.out()).startsWith("installed shop in ").contains(Sink.class.getName());
        assertThat(machine.files())
                .containsExactly(
                        "shop/LICENSE",
                        "shop/lib/jcl-over-slf4j-1.7.36.jar",
                        "shop/lib/shop.jar",
                        "shop/sluice-services.jar");
    }

    @ParameterizedTest
    @CsvSource({
        "debezium-connector-mongodb-3.7.1.Final-plugin.tar.gz, debezium-connector-mongodb",
        "s3-sink-v2.1.zip, s3-sink",
        "kafka-connect-s3.ZIP, kafka-connect-s3",
        "db-2-kafka.jar, db-2-kafka",
        "my connector (1).zip, my-connector"
    })
    void theNameHasNoVersion(String file, String name) throws IOException {
        Recipe recipe = Recipe.of(machine.write(file, library()).toString(), new Catalog(machine.path("lib")));

        assertThat(recipe.name()).isEqualTo(name);
    }

    @Test
    void missingManifestsAreWrittenForWhatCanBeCreated() throws Exception {
        Map<String, byte[]> files =
                Samples.classes(Sink.class, OtherSink.class, WithoutConstructor.class, TextConverter.class);
        files.put("META-INF/services/" + Provider.SINK, text("# ours\r\n" + OtherSink.class.getName() + " \r\n"));

        machine.install(machine.write("shop.jar", zip(files))).succeeded();

        Path written = machine.plugins().resolve("shop/sluice-services.jar");
        assertThat(ServiceManifests.read(List.of(written)))
                .containsExactlyInAnyOrder(
                        new Provider(Provider.SINK, Sink.class.getName()),
                        new Provider(Converter.class.getName(), TextConverter.class.getName()),
                        new Provider(HeaderConverter.class.getName(), TextConverter.class.getName()));
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {written.toUri().toURL()}, Sink.class.getClassLoader())) {
            assertThat(ServiceLoader.load(SinkConnector.class, loader))
                    .singleElement()
                    .isInstanceOf(Sink.class);
        }
    }

    @Test
    void anOwnPluginOffersOnlyItsConnectorEvenAfterAMoveToAnotherNode() throws Exception {
        machine.write("lib/sluice-connectors.jar", jar(Sink.class));
        machine.install("elasticsearch").succeeded();

        machine.install(machine.plugins().resolve("elasticsearch"), "--name", "copy")
                .succeeded();

        assertThat(offered("copy"))
                .containsExactly(
                        new Provider(Provider.SINK, "io.sluice.connectors.elasticsearch.ElasticsearchSinkConnector"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"../../../escaped", "lib/../../escaped", "..\\..\\..\\escaped", "ABSOLUTE"})
    void anEntryThatLeavesTheFolderIsRefused(String entry) throws Exception {
        String name = entry.replace("ABSOLUTE", machine.path("escaped").toString());
        Map<String, byte[]> files = Map.of("a.jar", jar(Sink.class), name, text("out"));

        machine.install(machine.write("shop.zip", zip(files))).refused("shop.zip", "leaves the plugin's folder");
        machine.install(machine.write("shop.tgz", tarGz(files))).refused("shop.tgz", "leaves the plugin's folder");

        try (var all = Files.walk(machine.path(""))) {
            assertThat(all.filter(file -> file.endsWith("escaped"))).isEmpty();
        }
        assertThat(machine.files()).isEmpty();
    }

    @Test
    void aLinkInAnArchiveIsRefused() throws Exception {
        TarArchiveEntry link = new TarArchiveEntry("lib", TarConstants.LF_SYMLINK);
        link.setLinkName("..");

        machine.install(machine.write("shop.tgz", tarGz(Map.of("lib/a.jar", jar(Sink.class)), link)))
                .refused("the entry lib is a link");
    }

    @Test
    void aLinkInAZipIsRefused() throws Exception {
        ZipArchiveEntry link = new ZipArchiveEntry("lib");
        link.setUnixMode(UnixStat.LINK_FLAG | UnixStat.DEFAULT_LINK_PERM);
        try (var zip = new ZipArchiveOutputStream(Files.newOutputStream(machine.path("shop.zip")))) {
            zip.putArchiveEntry(link);
            zip.write(text(".."));
            zip.closeArchiveEntry();
        }

        machine.install(machine.path("shop.zip")).refused("the entry lib is a link");
    }

    @Test
    void aJarThatIsABrokenLinkIsNotLeftOut() throws Exception {
        machine.write("shop/shop.jar", jar(Sink.class));
        Files.createSymbolicLink(machine.path("shop/driver.jar"), machine.path("gone.jar"));

        machine.install(machine.path("shop")).refused("driver.jar does not exist");

        assertThat(machine.files()).isEmpty();
    }

    @Test
    void anEntryDoesNotOverwriteAnother() throws Exception {
        byte[] archive = zip(Map.of("./shop.jar", jar(Sink.class), "shop.jar", jar(OtherSink.class)));

        machine.install(machine.write("shop.zip", archive)).refused("two files named shop.jar");

        assertThat(machine.files()).isEmpty();
    }

    @Test
    void installingAgainRepairsADamagedPlugin() throws Exception {
        byte[] jar = jar(Sink.class);
        Path installed = machine.write("data/connect/plugins/shop/shop.jar", half(jar));

        machine.install(machine.write("shop.jar", jar)).succeeded();

        assertThat(installed).hasBinaryContent(jar);
    }

    @Test
    void theLimitCountsUnpackedBytesAndFiles() throws Exception {
        Map<String, byte[]> many = new HashMap<>();
        for (int i = 0; i < 30; i++) {
            many.put("file-" + i, new byte[0]);
        }

        for (Map<String, byte[]> files : List.of(many, Map.of("zeros", new byte[100_001]))) {
            machine.install(machine.write("shop.zip", zip(files)), "--max-bytes", "100000")
                    .refused("more than 100000 bytes", "--max-bytes");
        }

        assertThat(machine.files()).isEmpty();
    }

    @Test
    void aDamagedUpdateLeavesTheInstalledVersion() throws Exception {
        byte[] jar = jar(Sink.class);
        machine.install(machine.write("shop-1.jar", jar)).succeeded();
        byte[] zip = zip(Map.of("shop-2.jar", jar));
        byte[] tar = tarGz(Map.of("shop-2.jar", jar));
        byte[] wrongZipChecksum = zip.clone();
        wrongZipChecksum[new String(zip, StandardCharsets.ISO_8859_1).lastIndexOf("PK\1\2") + 16] ^= 1;
        byte[] wrongTarChecksum = tar.clone();
        wrongTarChecksum[tar.length - 6] ^= 1;

        for (byte[] damaged :
                List.of(half(zip), half(tar), wrongZipChecksum, wrongTarChecksum, zip(Map.of("a.jar", half(jar))))) {
            machine.install(machine.write("shop-2.zip", damaged)).refused("is damaged or incomplete");
        }

        assertThat(machine.files()).containsExactly("shop/shop-1.jar", "shop/sluice-services.jar");
    }

    @Test
    void whatIsNoPluginIsNamedAsThat() throws Exception {
        machine.install(machine.write("page.zip", text("<html>Not Found"))).refused("is not a zip, tar.gz or jar");
        machine.install(machine.write("empty.zip", new byte[0])).refused("is not a zip, tar.gz or jar");
        machine.install(machine.write("source.zip", zip(Map.of("pom.xml", text("")))))
                .refused("contains no jar");
        machine.install(machine.write("driver.jar", library())).refused("contains no connector", "--with");
        machine.install("postgress").refused("\"postgress\" is not a file", "postgres, mysql, iceberg");
        machine.install("elasticsearch", "--with", "oracle").refused("\"oracle\" is not a file", "mysql, postgres");
        machine.install("elasticsearch", "--name", "../up").refused("can't be the name of a plugin");
        machine.install(machine.path("data")).refused("contains the node's plugins");

        assertThat(machine.files()).isEmpty();
    }

    @Test
    void aPluginForANewerJavaIsRefused() throws Exception {
        Map<String, byte[]> files = Samples.classes(Sink.class);
        files.get(Samples.fileOf(Sink.class))[7] = 44 + 70;

        machine.install(machine.write("shop.jar", zip(files))).refused("needs Java 70", "JAVA_HOME");
    }

    @Test
    void aNewVersionReplacesAllFilesOfTheOldOneAndWhatAKilledCommandLeft() throws Exception {
        machine.install(machine.write("shop-1.0.jar", jar(Sink.class))).succeeded();
        machine.write("data/connect/plugins/.install/new/left.jar", library());

        Machine.Said said = machine.install(machine.write("shop-2.0.jar", jar(Sink.class)));

        assertThat(said.succeeded().out()).startsWith("replaced shop in ");
        assertThat(machine.files()).containsExactly("shop/shop-2.0.jar", "shop/sluice-services.jar");
    }

    @Test
    void theSamePluginAgainChangesNothing() throws Exception {
        Path jar = machine.write("shop.jar", jar(Sink.class));
        machine.install(jar).succeeded();
        Object written = Files.getLastModifiedTime(machine.plugins().resolve("shop/shop.jar"));

        Machine.Said said = machine.install(jar);

        assertThat(said.succeeded().out()).startsWith("shop is already installed in ");
        assertThat(Files.getLastModifiedTime(machine.plugins().resolve("shop/shop.jar")))
                .isEqualTo(written);
    }

    @Test
    void anotherPluginWithTheSameNameReplacesNothing() throws Exception {
        machine.install(machine.write("a/plugin.jar", jar(Sink.class))).succeeded();

        Machine.Said said = machine.install(machine.write("b/plugin.jar", jar(OtherSink.class)));

        said.refused("is another plugin", "--name");
        assertThat(offered("plugin")).extracting(Provider::className).containsExactly(Sink.class.getName());
    }

    @Test
    void uninstallRemovesOnlyAPluginThatItLists() throws Exception {
        machine.install("elasticsearch").succeeded();
        machine.install("elasticsearch", "--name", "search").succeeded();

        machine.uninstall("elasticsearch").succeeded();

        machine.uninstall("..").refused("there is no plugin ..", "it has search");
        assertThat(machine.files()).containsExactly("search/sluice-connectors.jar", "search/sluice-services.jar");
    }

    private SortedSet<Provider> offered(String plugin) throws IOException {
        return ServiceManifests.read(ServiceManifests.jars(machine.plugins().resolve(plugin)));
    }

    private static byte[] half(byte[] bytes) {
        return Arrays.copyOf(bytes, bytes.length / 2);
    }
}
