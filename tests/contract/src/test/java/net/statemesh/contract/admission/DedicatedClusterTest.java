// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.admission;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.ReleaseSpec;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.contract.engine.Answer;
import net.statemesh.contract.engine.Engine;
import net.statemesh.contract.engine.RealKubernetes;
import net.statemesh.zone.install.ZoneInstaller;
import net.statemesh.zone.usage.MeasuredQuotas;
import net.statemesh.zone.usage.NodeReader;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("kubernetes")
class DedicatedClusterTest extends CommonPolicies {
    @Override
    Engine start(Path folder) {
        return RealKubernetes.startDedicated(folder);
    }

    @Override
    ZoneInstaller target(ZoneInstaller installer) {
        return installer.onControlMachines();
    }

    @Test
    void releaseNamesTheAuthenticatedUser() {
        zone.owner
                .create(APPLICATIONS, APPLICATION, "name: signed, annotations: {statemesh.net/author: bob}", "")
                .succeeded();
        await().untilAsserted(() -> assertThat(authors()).containsExactly("alice"));

        Answer scaled = zone.administrator
                .merge(APPLICATIONS + "/signed", "{metadata: {annotations: null}, spec: {replicas: 2}}")
                .succeeded();
        assertThat(scaled.text("/metadata/annotations/statemesh.net~1author")).endsWith(":alice");

        zone.administrator
                .merge(APPLICATIONS + "/signed", "{spec: {restartNonce: again}}")
                .succeeded();
        await().untilAsserted(() -> assertThat(authors()).containsExactly("alice", "admin"));
    }

    @Test
    void projectBeyondItsQuotaOfApiObjectsCanOnlyDelete() throws Exception {
        zone.addProject("hoard", ProjectSpec.ownedBy("alice"));
        String maps = "/api/v1/namespaces/hoard/configmaps";
        String map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}}";
        String pods = "/api/v1/namespaces/hoard/pods" + GuardedZone.DRY_RUN;
        String pod = "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: x}]}}";
        await().untilAsserted(() -> zone.owner.create(maps, map, "old").succeeded());

        whileUsing(
                300L << 20,
                () -> GuardedZone.assertDenied(
                        zone.owner.create(maps + GuardedZone.DRY_RUN, map, "new"), "quota apiObjects"));
        GuardedZone.assertDenied(zone.owner.merge(maps + "/old", "{data: {a: b}}"), "quota apiObjects");
        zone.owner
                .create(maps.replace("hoard", "shop") + GuardedZone.DRY_RUN, map, "new")
                .succeeded();
        await().untilAsserted(() -> zone.master.create(pods, pod).succeeded());

        whileUsing(600L << 20, () -> GuardedZone.assertDenied(zone.master.create(pods, pod), "quota apiObjects"));
        zone.owner.delete(maps + "/old").succeeded();

        whileUsing(0, () -> zone.owner.create(maps, map, "new").succeeded());
    }

    private void whileUsing(long bytes, ThrowingRunnable assertion) throws Exception {
        try (KubernetesClient master = zone.engine.fabric8("statemesh:master", SystemNames.MASTERS_GROUP);
                NodeReader nodes = new NodeReader(SSLContext.getDefault(), URI::create);
                MeasuredQuotas _ = new MeasuredQuotas(
                        master,
                        "master",
                        () -> true,
                        Optional::empty,
                        new MeasuredQuotas.NodeDisks(nodes, nodes),
                        _ -> Map.of("hoard", bytes))) {
            await().untilAsserted(assertion);
        }
    }

    private List<String> authors() {
        return zone.releases("shop").stream()
                .map(Release::getSpec)
                .filter(spec -> spec.application().equals("signed"))
                .map(ReleaseSpec::changedBy)
                .toList();
    }

    @Nested
    class Nodes extends NodeGrants {
        Nodes() {
            super(zone);
        }
    }

    @Nested
    class Restrictions extends OwnerRestrictions {
        Restrictions() {
            super(zone);
        }
    }

    @Nested
    class Workloads extends OwnerWorkloads {
        Workloads() {
            super(zone);
        }
    }
}
