// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.admission;

import static net.statemesh.contract.admission.GuardedZone.DRY_RUN;
import static net.statemesh.contract.admission.GuardedZone.assertDenied;
import static net.statemesh.zone.TestZone.await;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import net.statemesh.contract.engine.ApiClient;
import net.statemesh.contract.engine.Engine;
import net.statemesh.contract.engine.RealKubernetes;
import net.statemesh.zone.install.ZoneInstaller;
import net.statemesh.zone.plan.member.MemberObjects;
import net.statemesh.zone.plan.member.MemberPlan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("kubernetes")
class ExistingClusterPoliciesTest extends CommonPolicies {
    @Override
    Engine start(Path folder) {
        return RealKubernetes.startCurrent(folder);
    }

    @Override
    ZoneInstaller target(ZoneInstaller installer) {
        return installer.withAdmissionPolicies();
    }

    @Test
    void masterMayCreateMemberPodsButNotPrivilegedOnes() {
        Node node = new NodeBuilder(zone.admin().nodes().withName("node-1").get())
                .editStatus()
                .editNodeInfo()
                .withKubeletVersion("v1.34.3")
                .endNodeInfo()
                .addNewAddress("127.0.0.1", "InternalIP")
                .withNewDaemonEndpoints()
                .withNewKubeletEndpoint(10_250)
                .endDaemonEndpoints()
                .endStatus()
                .build();
        Pod member = ((MemberPlan.Step.Place) MemberPlan.next("zone:1", List.of(node), List.of(), Instant.EPOCH)
                        .getFirst())
                .pod();
        zone.admin().resource(MemberObjects.account("node-1")).create();
        String pods = "/api/v1/namespaces/statemesh-system/pods" + DRY_RUN;

        zone.master.create(pods, Serialization.asJson(member)).succeeded();
        member.getSpec().setHostPID(true);
        assertDenied(zone.master.create(pods, Serialization.asJson(member)), "host namespaces");
    }

    @Test
    void callerCanNameOnlyItselfAsAuthor() {
        String signed = "name: signed, annotations: {statemesh.net/%s: %s}";
        assertDenied(
                zone.owner.create(APPLICATIONS, APPLICATION, signed.formatted("changed-by", "bob"), ""),
                "is bob, but you are alice");
        assertDenied(
                zone.owner.create(APPLICATIONS, APPLICATION, signed.formatted("author", "bob"), ""),
                "is bob, but you are");
        zone.owner
                .create(APPLICATIONS, APPLICATION, signed.formatted("changed-by", "alice"), "")
                .succeeded();

        zone.administrator
                .create(
                        "/apis/rbac.authorization.k8s.io/v1/namespaces/shop/rolebindings",
                        "{metadata: {name: ci}, roleRef: {kind: ClusterRole, name: statemesh-project-owner}, subjects: [{kind: ServiceAccount, name: deploy-token-ci}]}")
                .succeeded();
        ApiClient token = zone.user("system:serviceaccount:shop:deploy-token-ci");
        await().until(() -> token.get(APPLICATIONS).code() == 200);
        token.merge(APPLICATIONS + "/signed", "{spec: {drainSeconds: 3}}").succeeded();
        token.merge(APPLICATIONS + "/signed", "{metadata: {%s}}", signed.formatted("changed-by", "'token:ci'"))
                .succeeded();
    }

    @Test
    void ownerGetsNoWorkloadPermissions() {
        zone.owner
                .create("/apis/apps/v1/namespaces/shop/deployments", "{metadata: {name: d}}")
                .refused(403, "Forbidden");
    }
}
