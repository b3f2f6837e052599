// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import net.statemesh.api.Labels;
import net.statemesh.api.application.Application;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.api.vm.VmSettings;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happens to each disk when a machine is restored, deleted, and created again under the same name. */
@Tag("slow")
class VmDisksTest extends EndToEndFixture {
    private static final AtomicInteger MACHINES = new AtomicInteger();
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private static PlayedVolumeController controller;

    private final String name = "vm" + MACHINES.incrementAndGet();

    @BeforeAll
    static void enableMachines() {
        controller = new PlayedVolumeController(zone.folder().resolve("kubeconfig"), false);
        controller
                .client
                .configMaps()
                .inNamespace("statemesh-system")
                .withName("zone")
                .patch(MERGE, "{\"data\":{\"" + VmSettings.RUNNER_IMAGE + "\":\"runner:1\"}}");
    }

    @AfterAll
    static void stopController() {
        controller.close();
    }

    /**
     * The columns are the steps, the last command, a part of its output, the machine afterwards, and the volumes that remain. The machine's
     * name is written as @. A new machine has UEFI, a root disk of 300Mi and a data disk of 64Mi.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new restore            | delete @ --yes                        | deleted  volume @-root-r1        | none                                 | ''
            new restore keep       | create @                              | existing volume @-root-r1        | UEFI root-r1=300Mi data-r1=64Mi      | data data-r1 root root-r1
            new restore keep       | create @ --volume @-root --no-uefi    | had replaced @-root              | BIOS root=300Mi data-r1=64Mi         | data data-r1 root root-r1
            new keep               | create @ --disk 64Mi --disk data:1Gi  | cannot shrink to 64Mi            | UEFI root=300Mi data=1Gi             | data root
            new restore keep -root | create @ --image tiny                 | an image never overwrites        | none                                 | data data-r1 root-r1
            new kubectl            | create @ --disk data:64Mi             | firmware of this disk is unknown | BIOS root=300Mi data=64Mi            | data root
            new restore kubectl    | create @                              | @-root, @-root-r1 could be       | none                                 | data data-r1 root root-r1
            +data                  | create @ --image tiny --disk data:1Gi | was not a disk of this           | none                                 | data
            +logs new              | resize @ --disk logs:1Gi              | was not a disk of this           | UEFI root=300Mi data=64Mi            | data logs root
            +logs new adopt        | delete @ --yes                        | kept  volume @-logs              | none                                 | logs
            +logs new adopt keep   | create @                              | existing volume @-logs           | UEFI root=300Mi data=64Mi logs=745Mi | data logs root
            +b-data new snapshot   | restore @ good --as @-b               | a copy cannot be named           | UEFI root=300Mi data=64Mi            | b-data data root
            """)
    void disksFollowTheirMachine(String steps, String command, String output, String machine, String volumes) {
        List.of(steps.split(" ", -1)).forEach(this::perform);

        Run run = type("vms " + command + " --no-wait");

        assertThat(run.out() + run.err()).contains(output.replace("@", name));
        assertThat(describeMachine()).isEqualTo(machine);
        assertThat(String.join(" ", remainingVolumes())).isEqualTo(volumes);
    }

    /** The finalizer keeps the application, as a slow garbage collector would. */
    @Test
    void applicationOfADeletedMachineDoesNotGetItsClaimsBack() {
        perform("new");
        machine().patch(MERGE, "{\"metadata\":{\"finalizers\":[\"example.com/held\"]}}");
        ok("vms delete @ --yes --no-wait");

        long generation = application()
                .patch(MERGE, "{\"spec\":{\"stopped\":true}}")
                .getMetadata()
                .getGeneration();
        await(() -> application().get().getStatus().observedGeneration() >= generation);

        assertThat(remainingVolumes()).isEmpty();
    }

    private void perform(String step) {
        switch (step) {
            case "new" -> {
                ok("vms create @ --image tiny --uefi --disk 300Mi --disk data:64Mi --no-wait");
                provision("root", "data");
            }
            case "snapshot" -> List.of("root", "data").forEach(this::takeSnapshot);
            case "restore" -> {
                perform("snapshot");
                ok("vms restore @ good --yes --no-wait");
                provision("root-r1", "data-r1");
            }
            case "adopt" -> ok("vms resize @ --volume logs:@-logs --no-wait");
            case "keep" -> {
                ok("vms delete @ --keep-disks --yes --no-wait");
                awaitNoApplication();
            }
            case "kubectl" -> {
                machine().delete();
                awaitNoApplication();
            }
            case "-root" -> claim("root").delete();
            default -> createVolumeOfAnApplication(step.substring(1));
        }
    }

    /** The application had the name that the machine has now. */
    private void createVolumeOfAnApplication(String suffix) {
        controller
                .client
                .resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName(name + "-" + suffix)
                        .addToLabels(Labels.APPLICATION, name)
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes("ReadWriteOnce")
                        .withNewResources()
                        .addToRequests("storage", new Quantity("1Gi"))
                        .endResources()
                        .endSpec()
                        .build())
                .create();
        provision(suffix);
    }

    private void takeSnapshot(String suffix) {
        PersistentVolumeClaim claim = claim(suffix).get();
        controller
                .client
                .resources(Volume.class)
                .withName(VolumeNames.idOfClaim(claim.getMetadata().getUid()))
                .patch(MERGE, "{\"spec\":{\"snapshots\":[\"good\"]}}");
        controller.reconcile(claim);
    }

    private void provision(String... suffixes) {
        for (String suffix : suffixes) {
            await(() -> claim(suffix).get() != null);
            controller.reconcile(claim(suffix).get());
        }
    }

    private Resource<PersistentVolumeClaim> claim(String suffix) {
        return controller.client.persistentVolumeClaims().withName(name + "-" + suffix);
    }

    private Resource<Application> application() {
        return controller.client.resources(Application.class).withName(name);
    }

    private void awaitNoApplication() {
        await(() -> application().get() == null);
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofMinutes(1))
                .until(condition);
    }

    private Resource<VirtualMachine> machine() {
        return controller.client.resources(VirtualMachine.class).withName(name);
    }

    private String describeMachine() {
        VirtualMachine machine = machine().get();
        if (machine == null) {
            return "none";
        }
        VmSpec spec = machine.getSpec();
        return spec.disks().stream()
                .map(disk -> disk.claim(name).substring(name.length() + 1) + "=" + disk.size())
                .collect(Collectors.joining(" ", spec.firmware() + " ", ""));
    }

    private List<String> remainingVolumes() {
        return controller.client.persistentVolumeClaims().list().getItems().stream()
                .filter(claim -> !claim.isMarkedForDeletion())
                .map(claim -> claim.getMetadata().getName())
                .filter(claim -> claim.startsWith(name + "-"))
                .map(claim -> claim.substring(name.length() + 1))
                .sorted()
                .toList();
    }

    private Run type(String line) {
        return run(line.replace("@", name).split(" ", -1));
    }

    private void ok(String line) {
        Run run = type(line);
        assertThat(run.code()).as(run.err()).isZero();
    }
}
