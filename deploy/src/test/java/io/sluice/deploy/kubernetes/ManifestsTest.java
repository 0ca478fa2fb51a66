/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import io.fabric8.kubernetes.api.model.Service;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is applied to Kubernetes: the chart with several values, and the plain manifests, which are the chart's renderings. */
class ManifestsTest {
    private static final String SECURED = "tls: {secretName: certificate}\nadmin: {secretName: login}\n";
    private static final String OPEN = "security: {open: true}\n";
    private static final String EVERYTHING = """
        nodes: 5
        voters: 5
        updateFromPod: 1
        discovery: kubernetes-api
        clusterDomain: example.internal
        image: {repository: registry.example.internal/sluice, tag: "1", pullSecrets: [{name: puller}]}
        storage: {size: 1Ti, class: fast}
        settings: {num.partitions: 6, min.insync.replicas: 1, log.segment.bytes: 1073741824, auto.create.topics.enable: false}
        service: {type: LoadBalancer, annotations: {a: b}}
        serviceAccount: {annotations: {c: d}}
        podAnnotations: {e: f}
        podLabels: {g: h}
        nodeSelector: {disk: ssd}
        tolerations: [{key: streams, operator: Exists}]
        topologySpreadConstraints:
          - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}
        affinity: {nodeAffinity: {}}
        priorityClassName: high
        connect: {plugins: [postgres, " jdbc  --with mysql", "/more/o'neil$x.zip"], memory: 2Gi}
        extraEnv: [{name: X, value: "1"}]
        extraVolumes: [{name: more, emptyDir: {}}]
        extraVolumeMounts: [{name: more, mountPath: /more}]
        """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "discovery: kubernetes-api",
                "{nodes: 1, voters: 1, podDisruptionBudget: false, networkPolicy: false}",
                "serviceAccount: {create: false, name: theirs}",
                "tier: {store: 's3://archive', region: eu-west-1, credentialsChain: true}",
                OPEN,
                "admin: {secretName: login}",
                SECURED,
                SECURED + "external: {type: NodePort}",
                EVERYTHING
            })
    void theChartIsWhatKubernetesTakesAndTheProgramUnderstands(String values) throws Exception {
        Release release = Release.of(Chart.render("orders", values));

        release.check();
    }

    @Test
    void valuesGoWhereTheyBelong() throws Exception {
        Release release = Release.of(Chart.render("orders", EVERYTHING));

        assertThat(release.settings())
                .containsEntry("log.segment.bytes", "1073741824")
                .containsEntry("num.partitions", "6")
                .doesNotContainKey("default.replication.factor")
                .containsEntry("min.insync.replicas", "1")
                .containsEntry("auto.create.topics.enable", "false")
                .containsEntry("sluice.cluster.voters", "0,1,2,3,4")
                .containsEntry("sluice.cluster.discovery", "kubernetes-api")
                .containsEntry(
                        "sluice.cluster.discovery.selector",
                        "app.kubernetes.io/name=sluice,app.kubernetes.io/instance=orders")
                .doesNotContainKey("sluice.cluster.seeds");
        assertThat(release.startOf(3))
                .containsSequence("--node", "3")
                .containsSequence("--akka", "10.1.2.3:2551")
                .containsSequence(
                        "-D",
                        "advertised.listeners=SASL_SSL://orders-sluice-3.orders-sluice-nodes.sluice.svc.example.internal:9092");
    }

    @Test
    void everyPodInstallsThePluginsIntoItsDataFolder() throws Exception {
        Release release = Release.of(Chart.render("orders", EVERYTHING));

        String install = "connect|install|--config|/etc/sluice/sluice.properties|--data|/var/lib/sluice/data|";
        assertThat(release.installs())
                .containsExactly(
                        install + "postgres|", install + "jdbc|--with|mysql|", install + "/more/o'neil$x.zip|");
        assertThat(release.startOf(0)).containsSequence("--data", "/var/lib/sluice/data");
    }

    @Test
    void aFailedInstallationStopsOnlyANewPod(@TempDir Path data) throws Exception {
        Release release = Release.of(Chart.render("orders", EVERYTHING));
        assertThat(release.failedInstalls(data)).isOne();

        Files.createFile(data.resolve("node.properties"));

        assertThat(release.failedInstalls(data)).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | 2Gi | 5120Mi",
                "connect: {plugins: [postgres], memory: 1.5Gi} | 3584Mi | 5632Mi",
                "sql: {reserve: true, memory: 2Gi} | 4096Mi | 6144Mi",
                "resources: {limits: {memory: 5G}} | 2Gi | 6817Mi",
                "resources: {limits: {memory: 3221225472}} | 2Gi | 5120Mi",
                "resources: {limits: null} | 2Gi | none",
                "{connect: {memory: 0}, sql: {memory: 0}} | 2Gi | 3Gi",
                "settings: {sluice.connect.enable: false, sluice.sql.enable: false} | 2Gi | 3Gi",
            })
    void theMemoryOfConnectAndSqlIsAdded(String values, String request, String limit) throws Exception {
        Release release = Release.of(Chart.render("orders", values));

        assertThat(release.memory()).containsExactly(request, limit);
    }

    @ParameterizedTest
    @CsvSource({"ClusterIP, false", "NodePort, true", "LoadBalancer, true"})
    void aServiceForOutsideComesWithAWarning(String type, boolean warned) throws Exception {
        String rendered = Chart.render("orders", "service: {type: " + type + "}");

        assertThat(rendered.contains("does not let Kafka clients outside")).isEqualTo(warned);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{type: NodePort} | 10.0.0.7:30096 | 30096",
                "{type: NodePort, host: example.com, firstNodePort: 31000} | example.com:31002 | 31002",
                "{type: LoadBalancer, host: 'k{node}.example.com', annotations: {dns: 'k{node}'}} |"
                        + " k2.example.com:9094 |",
            })
    void eachPodAdvertisesItsOwnServiceToClientsOutside(String external, String address, Integer nodePort)
            throws Exception {
        Release release = Release.of(Chart.render("sluice", OPEN + "external: " + external));

        release.check();
        assertThat(release.startOf(2)).last().asString().endsWith(":9092,EXTERNAL://" + address);
        assertThat(release.all(Service.class))
                .filteredOn(service -> service.getSpec().getSelector().containsValue("sluice-2"))
                .extracting(service -> service.getSpec().getPorts().get(0).getNodePort())
                .containsExactly(nodePort);
    }

    @ParameterizedTest
    @CsvSource({"false, mqtt, 1883", "true, mqtts, 8883"})
    void mqttHasTlsIfTheReleaseIsSecured(boolean secured, String name, int port) throws Exception {
        String rendered = Chart.render("sluice", (secured ? "" : OPEN) + "mqtt: {enabled: true}");
        Release release = Release.of(rendered);

        release.check();
        assertThat(release.startOf(0)).containsSequence("--" + name, "0.0.0.0:" + port);
        assertThat(rendered).contains("targetPort: " + name + "\n", "- port: " + name + "\n");
    }

    @Test
    void theZoneOfTheMachineIsTheRack() throws Exception {
        Release release = Release.of(Chart.render("sluice", "{discovery: kubernetes-api, rack: {nodeLabel: zone}}"));

        release.check();
        assertThat(release.startOf(0)).contains("broker.rack=zone-a");
        assertThat(release.podSpec().getTopologySpreadConstraints().get(0).getTopologyKey())
                .isEqualTo("zone");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "podSecurityContext: {runAsUser: 12345, runAsGroup: 0} | 12345 | 0",
                "platformAssignsUser: true | |"
            })
    void anotherUserKeepsTheRestrictions(String values, Long user, Long group) throws Exception {
        var context = Release.of(Chart.render("sluice", values)).podSpec().getSecurityContext();

        assertThat(context.getRunAsUser()).isEqualTo(user);
        assertThat(context.getRunAsGroup()).isEqualTo(group);
        assertThat(context.getRunAsNonRoot()).isTrue();
    }

    @Test
    void theValuesOfAnEarlierChartGetTheDefaults() throws Exception {
        String reused = """
            {sql: null, mqtt: null, rack: null, external: {type: NodePort, host: null, firstNodePort: null, annotations: null},
             podSecurityContext: null, containerSecurityContext: null, platformAssignsUser: null,
             checkTimeoutSeconds: null, uncheckedRevision: null,
             security: null, tls: {secretName: certificate, names: null}, admin: {secretName: login}}
            """;

        assertThat(Chart.render("sluice", reused))
                .isEqualTo(Chart.render("sluice", SECURED + "external: {type: NodePort}"));
    }

    @Test
    void twoSecretsSecureEveryPort() throws Exception {
        Release release = Release.of(Chart.render(
                "orders",
                SECURED + "settings: {super.users: \"User:o'neil $x\", sasl.enabled.mechanisms: SCRAM-SHA-512}"));

        assertThat(release.settings())
                .containsEntry("sluice.cluster.tls", "true")
                .containsEntry("sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .containsKey("authorizer.class.name");
        assertThat(release.startOf(0))
                .contains("SASL_SSL://0.0.0.0:9092", "https://0.0.0.0:8080", "super.users=User:admin;User:o'neil $x");
    }

    @Test
    void theGeneratedSecretsServeEveryNameOfTheRelease() throws Exception {
        Release release = Release.of(Chart.render(
                "sluice", "{external: {type: LoadBalancer, host: 'k{node}.example.com'}, tls: {names: [192.0.2.7]}}"));

        X509Certificate node = certificate(release.mountedSecret("tls"), "tls.crt");

        node.verify(certificate(release.mountedSecret("tls"), "ca.crt").getPublicKey());
        assertThat(node.getSubjectAlternativeNames().stream().map(name -> (String) name.get(1)))
                .contains("sluice.sluice.svc.cluster.local", "*.sluice-nodes.sluice.svc.cluster.local")
                .contains("k0.example.com", "k2.example.com", "192.0.2.7");
        assertThat(release.mountedSecret("tls"))
                .as("no pod gets the authority's key")
                .doesNotContainKey("ca.key");
        assertThat(release.mountedSecret("admin").get("password"))
                .isNotEqualTo(Release.of(Chart.render("sluice", "{}"))
                        .mountedSecret("admin")
                        .get("password"));
        assertThat(release.startOf(0)).contains("https://0.0.0.0:8080", "super.users=User:admin");
    }

    private static X509Certificate certificate(Map<String, String> secret, String key) throws Exception {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(Base64.getDecoder().decode(secret.get(key))));
    }

    @Test
    void theKeysOfABucketComeFromItsSecret() throws Exception {
        Release release = Release.of(Chart.render("orders", SECURED + """
            tier: {store: "s3://archive/a", endpoint: "https://minio:9000", pathStyle: true, secretName: keys}
            """));

        release.check();
        assertThat(release.settings())
                .containsEntry("sluice.tier.store", "s3://archive/a")
                .containsEntry("sluice.tier.s3.endpoint", "https://minio:9000")
                .containsEntry("sluice.tier.s3.path.style", "true")
                .containsEntry("sluice.tier.s3.credentials.chain", "false");
        assertThat(release.startOf(0))
                .contains(
                        "sluice.tier.s3.access.key=${file:/run/sluice/s3/AWS_ACCESS_KEY_ID}",
                        "sluice.tier.s3.secret.key=${file:/run/sluice/s3/AWS_SECRET_ACCESS_KEY}");
    }

    @Test
    void withStaticSeedsANodeListensUnderTheNameThatTheSeedsHave() throws Exception {
        Release release = Release.of(Chart.render("sluice", "{}"));

        List<String> start = release.startOf(1);
        String akka = start.get(start.indexOf("--akka") + 1);

        assertThat(release.settings().get("sluice.cluster.seeds").split(","))
                .hasSize(3)
                .contains(akka);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodes: 2 | voters: 3, but there are only 2 nodes",
                "settings: {listeners: x} | remove listeners, because the chart sets it",
                "{rack: {nodeLabel: zone}, settings: {broker.rack: a}} | remove broker.rack",
                "podLabels: {app.kubernetes.io/name: x} | podLabels: remove",
                "external: {type: LoadBalancer, host: example.com} | needs its own name",
                "resources: {requests: {memory: 6Gi}} | is above the limit",
                "voters: 2 | voters",
                "{tls: {secretName: own}, security: {open: true}} | security.open: contradicts",
                "external: {type: NodePort} | the certificate needs the name",
                "tier: {store: 's3://archive'} | needs either tier.secretName or tier.credentialsChain",
                "tier: {store: archive} | store",
                "discovery: dns | discovery",
                "storage: {size: much} | size",
                "replicas: 3 | replicas",
                "connect: {memory: much} | memory",
                "serviceAccount: {create: false} | serviceAccount.name: must be set where serviceAccount.create is"
                        + " false",
            })
    void wrongValuesAreRefused(String values, String because) {
        Chart.needsHelm();

        assertThatThrownBy(() -> Chart.render("orders", values)).hasMessageContaining(because);
    }

    @Test
    void helmFindsNothingToComplainAbout() {
        Chart.needsHelm();

        LintResult lint = new Helm(Chart.FOLDER).lint().strict().call();

        assertThat(lint.isFailed()).as("%s", lint.getMessages()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"static-seeds.yaml, static", "kubernetes-api.yaml, kubernetes-api"})
    void thePlainManifestsAreRenderingsOfTheChart(String name, String discovery) throws Exception {
        Path file = Chart.deploy().resolve("kubernetes").resolve(name);
        String secrets = "tls: {secretName: sluice-tls}\nadmin: {secretName: sluice-admin}\n";
        String rendered = """
            # SPDX-License-Identifier: Apache-2.0
            # Three nodes. Create the Secrets as README.md says, and then run kubectl apply -n sluice -f %s
            # This is the chart in deploy/helm/sluice, rendered for the namespace sluice. ManifestsTest writes it with -Dsluice.docs.write=true.
            """.formatted(name) + plain(Chart.render("sluice", secrets + "discovery: " + discovery));

        if (Boolean.getBoolean("sluice.docs.write")) {
            Files.writeString(file, rendered);
        }

        assertThat(file)
                .as("the chart has changed: run this test with -Dsluice.docs.write=true")
                .hasContent(rendered);
    }

    @ParameterizedTest
    @ValueSource(strings = {"static-seeds.yaml", "kubernetes-api.yaml"})
    void thePlainManifestsAreWhatKubernetesTakesAndTheProgramUnderstands(String name) throws Exception {
        Release.of(Files.readString(Chart.deploy().resolve("kubernetes").resolve(name)))
                .check();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replicas: 3 | replica: 3 | replica",
                "replicas: 3 | replicas: three | replicas",
                "serviceName: | servicename: | servicename",
                "port: 9092 | port: true | port",
                "value: \" | value: 1 # | value",
                "kind: StatefulSet | kind: StatefullSet | unknown kind apps/v1/StatefullSet",
            })
    void theCheckSeesMistakes(String right, String wrong, String because) throws Exception {
        String manifests = Files.readString(Chart.deploy().resolve("kubernetes/static-seeds.yaml"));
        assertThat(manifests).contains(right);

        assertThatThrownBy(() -> StrictYaml.manifests(manifests.replace(right, wrong)))
                .hasMessageContaining(because);
    }

    /** Without what only Helm has a use for. */
    private static String plain(String rendered) {
        return rendered.replaceAll("(?s)---\\n# Source: sluice/templates/check.yaml.*?\\n(?=---\\n)", "")
                .replaceAll("(?m)^# Source: .*\\n", "")
                .replaceAll("(?m)^ *app.kubernetes.io/managed-by: .*\\n", "");
    }
}
