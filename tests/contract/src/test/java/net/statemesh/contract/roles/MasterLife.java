// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.api.Reason;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationSpecBuilder;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Phase;
import net.statemesh.api.application.Priority;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.history.History;
import net.statemesh.api.history.HistoryEntry;
import net.statemesh.api.history.HistorySpec;
import net.statemesh.api.project.Profile;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectQuota;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.contract.StateMeshCommand;
import net.statemesh.contract.engine.Call;
import net.statemesh.zone.plan.member.MemberObjects;
import org.jspecify.annotations.Nullable;

/**
 * All that a master ever does, each at least once. Whoever teaches it something that needs another right adds a step here; names contain
 * {@value #PLAYED}, so that those that a zone always has can be told from them.
 */
final class MasterLife {
    static final String PLAYED = "played";
    static final String PROJECT = "played-shop";
    private static final String BESIDE = "played-beside";
    private static final List<String> NODES = List.of("played-1", "played-2", "played-3");
    private static final String UNHEARD = "played-unheard";
    private static final String KUBELET = "played-kubelet";
    /** More than are kept. */
    private static final int RELEASES = 23;

    private final PlayedCloud zone;
    private final KubernetesClient admin;
    private final StateMeshCommand operator;
    private final Supplier<Set<Call>> calls;

    MasterLife(PlayedCloud zone, Supplier<Set<Call>> calls) {
        this.zone = zone;
        this.admin = zone.admin();
        this.operator = zone.commands("admin", "system:masters");
        this.calls = calls;
    }

    /** Ends with pods of an application and nodes that the master knows, whose rights are read from them. */
    void run() {
        forgottenHistories();
        NODES.forEach(zone::addHeardNode);
        zone.addNode(UNHEARD, "4");
        operate("node", "cordon", UNHEARD); // nobody would take over what is there
        zone.startMaster();
        projects();
        Pod first = strandedPod("played-stranded-1", "played-gone-1");
        Pod second = strandedPod("played-stranded-2", "played-gone-2");
        wallsComeBack();
        suspension();
        applications();
        new PlayedNetwork(zone, PROJECT).run();
        new PlayedVolumes(zone, PROJECT).run();
        new PlayedBuckets(zone, PROJECT).run();
        new PlayedTraffic(zone, PROJECT, calls).run();
        new PlayedGateways(zone, PROJECT).run();
        new PlayedRuns(zone, PROJECT).run();
        new PlayedDomains(admin, PROJECT).run();
        rollbacks();
        manyReleases();
        preemption();
        conflicts();
        members();
        new PlayedMachines(zone, BESIDE).run(); // It migrates, so it needs the nodes that the next step removes.
        new PlayedMachines(zone, PROJECT).rejectImage();
        nodes();
        await().untilAsserted(() -> assertThat(readyReason(UNHEARD)).isEqualTo(Reason.NODE_SILENT));
        for (Pod stranded : List.of(first, second)) {
            await().until(() -> admin.resource(stranded).get() == null);
        }
        leadership();
        removal();
    }

    /** Of applications that are long gone: a new leader prunes them. */
    private void forgottenHistories() {
        String longAgo = "2020-01-01T00:00:00Z";
        for (String name : List.of("played-old", "played-older")) {
            History history = new History();
            history.setMetadata(new ObjectMetaBuilder()
                    .withNamespace(SystemNames.DEFAULT_PROJECT)
                    .withName(History.nameOf("Application", name))
                    .build());
            history.setSpec(new HistorySpec(
                    "Application",
                    name,
                    List.of(new HistoryEntry(longAgo, longAgo, 1, false, "ApplicationDeleted", "a", name, "m", null)),
                    null,
                    0));
            admin.resource(history).create();
        }
    }

    private void projects() {
        ProjectQuota quota = new ProjectQuota(null, null, 100, null);
        for (String name : List.of(PROJECT, BESIDE)) {
            zone.addProject(name, new ProjectSpec(null, Profile.CLOUD, quota, Priority.HIGH, CustomerLife.NAME));
            spec(name, new ProjectSpec(null, Profile.CLOUD, null, Priority.HIGH, null));
            await().until(() ->
                    walls(name).stream().filter(wall -> wall.get() != null).count() == 1);
            spec(name, new ProjectSpec(null, Profile.CLOUD, quota, Priority.HIGH, CustomerLife.NAME));
            await().until(() -> walls(name).stream().allMatch(wall -> wall.get() != null));
        }
    }

    private void suspension() {
        var quota = admin.resourceQuotas().inNamespace(BESIDE).withName(Pause.SUSPENDED.quota());
        zone.suspend(BESIDE, true);
        await().until(() -> quota.get() != null);
        zone.suspend(BESIDE, false);
        await().until(() -> quota.get() == null);
    }

    private void spec(String name, ProjectSpec spec) {
        // again, when the master writes at the same time
        await().until(() -> admin.resources(Project.class).withName(name).edit(project -> {
                    project.setSpec(spec);
                    return project;
                })
                != null);
    }

    private List<Resource<? extends HasMetadata>> walls(String project) {
        String name = "statemesh-project";
        return List.of(
                admin.network().v1().networkPolicies().inNamespace(project).withName(name),
                admin.resourceQuotas().inNamespace(project).withName(name),
                admin.rbac().roleBindings().inNamespace(project).withName(name));
    }

    private void wallsComeBack() {
        walls(PROJECT).forEach(wall -> {
            String uid = wall.get().getMetadata().getUid();
            wall.delete();
            await().until(() -> !wall.get().getMetadata().getUid().equals(uid));
        });
    }

    private static ApplicationSpecBuilder web(String image) {
        return ApplicationSpec.of(ContainerSpec.of("web", image)).drainSeconds(1);
    }

    private static ApplicationSpecBuilder sized(String cpu) {
        return ApplicationSpec.of(ContainerSpec.of("web", "sized:1")
                        .withResources(ComputeResources.exactly(new Quantity(cpu), new Quantity("16Mi"))))
                .drainSeconds(1);
    }

    private void awaitPhase(String name, Phase phase) {
        await().untilAsserted(() ->
                assertThat(zone.application(PROJECT, name).getStatus().phase()).isEqualTo(phase));
    }

    private void awaitImage(String name, String image) {
        await().until(() -> zone.application(PROJECT, name)
                .getSpec()
                .containers()
                .getFirst()
                .image()
                .equals(image));
    }

    private void applications() {
        zone.deploy(PROJECT, "played-web", web("web:1").replicas(2).build());
        awaitPhase("played-web", Phase.SERVING);
        zone.change(PROJECT, "played-web", spec -> spec.toBuilder().replicas(3).build());
        await().until(() -> zone.application(PROJECT, "played-web").getStatus().readyReplicas() == 3);
        zone.change(
                PROJECT,
                "played-web",
                spec -> web("web:2").replicas(spec.replicas()).build());
        await().until(() -> zone.pods(PROJECT).stream()
                        .filter(pod -> "web:2"
                                .equals(pod.getSpec().getContainers().getFirst().getImage()))
                        .count()
                == 3);
        awaitPhase("played-web", Phase.SERVING);
        // a release that needs no other pods serves as soon as it is kept
        zone.change(
                PROJECT,
                "played-web",
                spec -> spec.toBuilder().progressDeadlineSeconds(300).build());
        await().until(() ->
                zone.application(PROJECT, "played-web").getStatus().release().number() == 3);
    }

    /** What was applied is put back in the name of who applied it; what was written is written. The log of what never ran is asked for. */
    private void rollbacks() {
        zone.deploy(PROJECT, "played-written", web("web:1").build());
        apply("played-applied", "web:1");
        awaitPhase("played-written", Phase.SERVING);
        awaitPhase("played-applied", Phase.SERVING);
        zone.change(PROJECT, "played-written", spec -> web("missing:2").build());
        apply("played-applied", "crash:2");
        awaitImage("played-applied", "web:1");
        awaitImage("played-written", "web:1");
    }

    private void apply(String name, String image) {
        Application application = new Application();
        application.setMetadata(
                new ObjectMetaBuilder().withNamespace(PROJECT).withName(name).build());
        application.setSpec(web(image).build());
        admin.resource(application)
                .patch(
                        new PatchContext.Builder()
                                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                                .withFieldManager("somebody")
                                .withForce(true)
                                .build(),
                        application);
    }

    private void manyReleases() {
        String name = "played-often";
        zone.deploy(PROJECT, name, web("web:1").stopped(true).build());
        for (int i = 2; i <= RELEASES; i++) {
            String image = "web:" + i;
            long number = i;
            await().until(() ->
                    zone.application(PROJECT, name).getStatus().release().number() == number - 1);
            zone.change(PROJECT, name, spec -> web(image).stopped(true).build());
        }
        await().until(() ->
                zone.application(PROJECT, name).getStatus().release().number() == RELEASES);
    }

    private void preemption() {
        zone.deploy(
                PROJECT,
                "played-cheap",
                sized("2500m").replicas(NODES.size()).priority(Priority.LOW).build());
        awaitPhase("played-cheap", Phase.SERVING);
        zone.deploy(
                PROJECT, "played-dear", sized("2500m").priority(Priority.HIGH).build());
        awaitPhase("played-dear", Phase.SERVING);
        for (String name : List.of("played-cheap", "played-dear")) {
            admin.resources(Application.class)
                    .inNamespace(PROJECT)
                    .withName(name)
                    .delete();
            await().until(() -> zone.application(PROJECT, name) == null);
        }
    }

    /** A node that another kubelet runs gets a pod that speaks the health protocol, with an account, and both go with it. */
    private void members() {
        zone.addHeardNode(KUBELET);
        await().until(() -> admin.nodes().withName(KUBELET).editStatus(node -> {
                    node.getStatus().getNodeInfo().setKubeletVersion("v1.20.2");
                    return node;
                })
                != null);
        var account = admin.serviceAccounts().inNamespace(SystemNames.NAMESPACE).withName(MemberObjects.name(KUBELET));
        await().until(() -> account.get() != null);
        await().until(() -> admin.pods()
                        .inNamespace(SystemNames.NAMESPACE)
                        .withName(MemberObjects.name(KUBELET))
                        .get()
                != null);
        zone.silence(KUBELET);
        admin.nodes().withName(KUBELET).delete();
        await().until(() -> account.get() == null);
    }

    /** Somebody writes to a pod while the scheduler does: it looks at the pod again. */
    private void conflicts() {
        await().until(() -> {
            Pod pod = admin.resource(pod(null)
                            .editMetadata()
                            .withGenerateName("played-raced-")
                            .endMetadata()
                            .editSpec()
                            .withSchedulerName(SystemNames.SCHEDULER)
                            .addToNodeSelector("played", "nowhere")
                            .endSpec()
                            .build())
                    .create();
            for (int i = 0; i < 10; i++) {
                admin.resource(pod)
                        .patch(
                                PatchContext.of(PatchType.JSON_MERGE),
                                "{\"metadata\":{\"labels\":{\"x\":\"" + i + "\"}}}");
            }
            admin.resource(pod).withGracePeriod(0).delete();
            return calls.get().stream()
                    .anyMatch(call -> call.user().equals(PlayedCloud.MASTER)
                            && call.verb().equals("get")
                            && call.resource().equals("pods"));
        });
    }

    /** Ends when the master finds that its node does not exist. */
    private Pod strandedPod(String name, String node) {
        return admin.resource(pod(name).editSpec().withNodeName(node).endSpec().build())
                .create();
    }

    private static PodBuilder pod(@Nullable String name) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(PROJECT)
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withAutomountServiceAccountToken(false)
                .addNewContainer()
                .withName("c")
                .withImage("x:1")
                .endContainer()
                .endSpec();
    }

    /** Dead and back; closed and opened again and again, which is one event with a count; drained; gone. */
    private void nodes() {
        String node = NODES.getFirst();
        zone.silence(node);
        await().untilAsserted(() -> assertThat(readyReason(node)).isEqualTo(Reason.NODE_DEAD));
        zone.wake(node);
        await().untilAsserted(() -> assertThat(readyReason(node)).isEqualTo(Reason.NODE_RETURNED));
        for (int i = 0; i < 2; i++) {
            operate("node", "cordon", node);
            operate("node", "uncordon", node);
        }
        for (String leaving : NODES.subList(1, NODES.size())) {
            operate("node", "drain", leaving, "--timeout", "60s");
            zone.silence(leaving);
            admin.nodes().withName(leaving).delete();
            await().until(() -> admin.secrets()
                            .inNamespace(SystemNames.NAMESPACE)
                            .withName("health-" + leaving)
                            .get()
                    == null);
        }
    }

    private void operate(String... words) {
        StateMeshCommand.Result result = operator.run(words);
        assertThat(result.exitCode()).as(result.err()).isZero();
    }

    private String readyReason(String node) {
        return admin.nodes().withName(node).get().getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .map(condition -> String.valueOf(condition.getReason()))
                .findFirst()
                .orElseThrow();
    }

    /** Somebody deletes the Lease while a master leads, and while none does. */
    private void leadership() {
        var lease = admin.leases().inNamespace(SystemNames.NAMESPACE).withName("statemesh-master");
        String uid = lease.get().getMetadata().getUid();
        lease.delete();
        await().until(() -> !lease.get().getMetadata().getUid().equals(uid));
        zone.stopMaster();
        lease.delete();
        zone.startMaster();
    }

    private void removal() {
        new PlayedFileSystems(zone, BESIDE).run();
        new PlayedDatabases(zone, BESIDE).run();
        new PlayedRestores(zone, BESIDE).run();
        zone.deploy(BESIDE, "played-last", web("web:1").build());
        await().until(() -> zone.application(BESIDE, "played-last").getStatus().phase() == Phase.SERVING);
        admin.resource(pod("played-nobodys")
                        .editMetadata()
                        .withNamespace(BESIDE)
                        .endMetadata()
                        .build())
                .create();
        for (String project : List.of(BESIDE, SystemNames.DEFAULT_PROJECT)) {
            admin.resources(Project.class).withName(project).delete();
            await().until(() -> zone.project(project) == null);
        }
    }
}
