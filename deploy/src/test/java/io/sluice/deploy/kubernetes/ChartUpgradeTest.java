/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.sluice.cluster.metadata.MetadataLevels;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the chart does with new values for a release that runs. */
class ChartUpgradeTest {
    private final List<HasMetadata> live = new ArrayList<>();
    private final List<Pod> pods = new ArrayList<>();
    private StatefulSet set;
    private ConfigMap configMap;
    private String baselineOfImage = String.valueOf(MetadataLevels.BASELINE);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | discovery: kubernetes-api | needs all pods stopped",
                "{} | clusterDomain: other | needs all pods stopped",
                "{} | security: {open: true} | needs all pods stopped",
                "security: {open: true} | security: {open: false} | needs all pods stopped",
                "{} | storage: {size: 30Gi} | --cascade=orphan",
                "{} | storage: {class: fast} | --cascade=orphan",
                "{} | podSecurityContext: {runAsUser: 5} | the data belongs to user 10001",
                "{} | settings: {sluice.cluster.seeds: 'a:1'} | remove sluice.cluster.seeds",
                "tier: {store: /archive} | {} | their history in /archive",
            })
    void someChangesAreRefusedUntilThePodsAreStopped(String before, String after, String because) throws Exception {
        install(before);
        assertThatThrownBy(() -> upgrade(after)).hasMessageContaining(because);

        live.remove(set);
        live.removeAll(pods);

        assertThat(upgrade(after).settings()).isNotEmpty();
    }

    @Test
    void anOpenReleaseIsNeitherSecuredNorLeftOpenUnasked() throws Exception {
        install("security: {open: true}");
        live.remove(set);
        live.removeAll(pods);

        assertThatThrownBy(() -> upgrade("{}")).hasMessageContaining("security.open: the release has no logins");
    }

    @Test
    void generatedSecretsStayAndNewNamesGetACertificateOfTheSameAuthority() throws Exception {
        String authority = install("{}").mountedSecret("tls").get("ca.crt");

        assertThat(upgrade("nodes: 5").all(Secret.class)).isEmpty();
        Release renamed = upgrade("tls: {names: [sluice.example.com]}");
        assertThat(renamed.all(Secret.class)).hasSize(1);
        assertThat(renamed.mountedSecret("tls")).containsEntry("ca.crt", authority);
    }

    @Test
    void aMissingSecretIsRefused() throws Exception {
        install("{}");

        assertThatThrownBy(() -> upgrade("tier: {store: 's3://a', secretName: keys}"))
                .hasMessageContaining("there is no Secret keys");
    }

    @Test
    void noPodRestartsWhileAnEarlierOneIsDown() throws Exception {
        install("{}");

        pods.get(0).setStatus(null);

        assertThatThrownBy(() -> upgrade("logLevel: debug")).hasMessageContaining("pod sluice-0 is not ready");
        assertThat(upgrade("{logLevel: debug, uncheckedRevision: 1}").startOf(0))
                .contains("debug");
        assertThat(upgrade("nodes: 5").all(StatefulSet.class).get(0).getSpec().getTemplate())
                .isEqualTo(set.getSpec().getTemplate());
    }

    @Test
    void anUpdateThatHasHaltedCanBeCorrected() throws Exception {
        install("{}");

        pods.get(2).setStatus(null);

        assertThat(upgrade("logLevel: debug").startOf(0)).contains("debug");
    }

    @Test
    void podsThatHelmDoesNotKnowAreNotRemoved() throws Exception {
        install("{}");

        set.getSpec().setReplicas(5);

        assertThatThrownBy(() -> upgrade("{}")).hasMessageContaining("First upgrade with nodes=5");
    }

    /** The first charts wrote no record, and later ones a record without a baseline. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRunningPodsOfAnEarlierBuildAreRefusedByTheChartAndByItsHook(boolean recorded) throws Exception {
        installEarlierBuild(recorded);
        pods.get(0).setStatus(null);

        assertThatThrownBy(() -> upgrade("{}")).hasMessageContainingAll("can't join", "delete statefulset sluice");
        assertThat(hookOf(upgrade("uncheckedRevision: 1")).lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("can't join", "delete statefulset sluice"),
                        line -> assertThat(line).isEqualTo("The release is unchanged."));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void theStoppedClusterOfAnEarlierBuildStartsAllPods(boolean recorded, boolean deleted) throws Exception {
        installEarlierBuild(recorded);
        live.removeAll(pods);
        set.getSpec().setReplicas(0);
        live.removeIf(object -> deleted && object instanceof StatefulSet);

        Release release = upgrade("{}");

        assertThat(release.all(StatefulSet.class).get(0).getSpec().getReplicas())
                .isEqualTo(3);
        assertThat(hookOf(release).strip()).endsWith("--check");
    }

    @Test
    void theImageOfAnotherBuildIsRefused() throws Exception {
        install("{}");

        baselineOfImage = "";

        assertThat(hookOf(upgrade("{}"))).contains("is from another build than this chart");
    }

    @Test
    void onlyNewNodePortsAreTried() throws Exception {
        install("external: {type: NodePort, host: a}");

        Release release = upgrade("{nodes: 4, external: {type: NodePort, host: a}}");

        assertThat(release.all(Service.class))
                .filteredOn(service -> service.getMetadata().getAnnotations().containsKey("hook"))
                .flatExtracting(service -> service.getSpec().getPorts())
                .extracting(ServicePort::getNodePort)
                .containsExactly(30097);
    }

    /** The target is rendered without a look at the cluster, as that of a rollback is. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | nodes: 5 | --check",
                "nodes: 5 | {} | kubernetes check --nodes 3 --voters 3",
                "{} | voters: 1 | kubernetes check --nodes 3 --voters 1",
                "voters: 1 | {} | --check",
                "discovery: kubernetes-api | {} | The release is unchanged.",
            })
    void theHookAsksTheClusterOnlyIfItMust(String before, String target, String end) throws Exception {
        install(before);

        String output = hookOf(Release.of(Chart.render("sluice", target)));

        assertThat(output.replaceAll(" --bootstrap .*", "").strip())
                .startsWith("start --config")
                .endsWith(end);
    }

    private Release install(String values) throws IOException {
        Release release = Release.of(Chart.render("sluice", values));
        set = release.all(StatefulSet.class).get(0);
        configMap = release.all(ConfigMap.class).get(0);
        for (int ordinal = 0; ordinal < set.getSpec().getReplicas(); ordinal++) {
            pods.add(new PodBuilder()
                    .withNewMetadataLike(set.getSpec().getTemplate().getMetadata())
                    .withName("sluice-" + ordinal)
                    .endMetadata()
                    .withSpec(release.podSpec())
                    .withNewStatus()
                    .addNewCondition()
                    .withType("Ready")
                    .withStatus("True")
                    .endCondition()
                    .endStatus()
                    .build());
        }
        live.addAll(release.all(HasMetadata.class));
        live.addAll(pods);
        return release;
    }

    private void installEarlierBuild(boolean recorded) throws IOException {
        install("{}");
        configMap.getData().put("NETWORK", "tls=true discovery=static clusterDomain=cluster.local");
        if (!recorded) {
            configMap.setData(Map.of("sluice.properties", "sluice.cluster.tls=true"));
        }
    }

    private Release upgrade(String values) throws IOException {
        return Release.of(Chart.render("sluice", values, live));
    }

    /** Runs the hook's script with a program that prints its arguments. */
    private String hookOf(Release release) throws IOException {
        String script = release.all(Pod.class)
                .get(0)
                .getSpec()
                .getContainers()
                .get(0)
                .getCommand()
                .get(2);
        String program =
                "sluice() { case $2 in baseline) echo %s ;; *) echo \"$@\" ;; esac; }\n".formatted(baselineOfImage);
        String podsRun = String.valueOf(live.containsAll(pods));
        ProcessBuilder shell = new ProcessBuilder(
                "/bin/sh",
                "-ec",
                program
                        + script.replace("/opt/sluice/bin/sluice security", ":")
                                .replace("cat /run/sluice/admin/username", "echo admin")
                                .replace("/opt/sluice/bin/sluice", "sluice")
                                .replace("getent", podsRun));
        configMap.getData().forEach((key, value) -> shell.environment().put("OLD_" + key, value));
        return new String(shell.start().getInputStream().readAllBytes(), UTF_8);
    }
}
