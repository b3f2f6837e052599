// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.project.ProjectTrust;
import net.statemesh.zone.install.ZoneInstaller;
import net.statemesh.zone.plan.project.ProjectObjects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a control machine's API server with the zone's roles and policies. */
@Tag("machines")
class ProjectTrustPolicyTest implements IsolatedScenario {
    private static final String MEASURED = "{'spec': {'minimumTrust': 'measured'}}";

    @Test
    void ownerChangesTheTierAndNothingElse(@TempDir Path folder) throws Exception {
        NodeEventsTest.runWithBinaries(ProjectTrustPolicyTest.class, folder);
    }

    @Override
    public void perform(Path folder) throws Exception {
        ControlMachine machine = NodeEventsTest.startApiServer(this, folder);
        KubernetesClient admin = machine.administrator();
        new ZoneInstaller(admin).onControlMachines().install(machine.settings());
        KubernetesClient master = as(admin, "master", SystemNames.MASTERS_GROUP);
        createProject(admin, master);
        KubernetesClient owner = as(admin, "ann", "system:authenticated");
        KubernetesClient developer =
                as(admin, "system:serviceaccount:" + UserNames.NAMESPACE + ":dev", "system:authenticated");

        await().untilAsserted(() ->
                assertThatThrownBy(() -> patch(developer, MEASURED)).hasMessageContaining("only an owner"));
        await().ignoreExceptions()
                .until(() -> owner.rbac().roleBindings().inNamespace("shop").list() != null);
        assertThat(ProjectTrust.of(patch(owner, MEASURED))).isEqualTo(TrustTier.MEASURED);
        assertThat(
                        List.of(
                                "{'spec': {'owner': 'eve'}}",
                                "{'spec': {'quota': {'cpu': '9'}}}",
                                "{'spec': {'quota': null}}",
                                "{'spec': {'isolation': 'None'}}",
                                "{'spec': null}",
                                "{'metadata': {'labels': {'a': 'c'}}}",
                                "{'metadata': {'labels': null}}",
                                "{'metadata': {'annotations': {'a': 'b'}}}",
                                "{'metadata': {'finalizers': []}}",
                                "{'metadata': {'ownerReferences': [{'apiVersion': 'v1', 'kind': 'Node', 'name': 'a', 'uid': 'a'}]}}"))
                .allSatisfy(change -> assertThatThrownBy(() -> patch(owner, change))
                        .hasMessageMatching("(?s).*(only the zone administrator|cannot set an ownerRef).*"));
        assertThatThrownBy(() -> patch(owner, "{'spec': {'minimumTrust': 'any'}}"))
                .hasMessageContaining("should match");
        assertThat(ProjectTrust.of(patch(owner, "{'spec': {'minimumTrust': null}}")))
                .isEqualTo(TrustTier.VOUCHED);
        assertThat(patch(master, "{'metadata': {'finalizers': []}}").getFinalizers())
                .isEmpty();
    }

    private static void createProject(KubernetesClient admin, KubernetesClient master) {
        Project project = new Project();
        project.setMetadata(ObjectMetadata.named("shop"));
        project.setSpec(ProjectSpec.ownedBy("ann"));
        admin.resource(project).create();
        ProjectObjects objects = new ProjectObjects(
                patch(
                        admin,
                        "{'metadata': {'labels': {'a': 'b'}, 'finalizers': ['example.test/a']}, 'spec': {'quota': {'cpu': '1'}}}"),
                List.of("dev"));
        admin.resource(objects.namespace()).create();
        admin.resource(new RoleBindingBuilder()
                        .withMetadata(ObjectMetadata.named("shop", "dev"))
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", ProjectRole.DEVELOPER.clusterRole())
                        .addNewSubject("", "ServiceAccount", "dev", UserNames.NAMESPACE)
                        .build())
                .create();
        admin.resource(objects.ownerBinding().orElseThrow()).create();
        master.resource(objects.readerRoleWithTrust().orElseThrow()).create();
        admin.resource(objects.readerBinding().orElseThrow()).create();
    }

    static KubernetesClient as(KubernetesClient admin, String user, String group) {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(admin.getConfiguration())
                        .withImpersonateUsername(user)
                        .withImpersonateGroups(group)
                        .build())
                .build();
    }

    private static Project patch(KubernetesClient client, String change) {
        return client.resources(Project.class)
                .withName("shop")
                .patch(PatchContext.of(PatchType.JSON_MERGE), change.replace('\'', '"'));
    }
}
