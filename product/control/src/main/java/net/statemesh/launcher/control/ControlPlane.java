// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.ServiceState;
import net.statemesh.cluster.service.Services;
import net.statemesh.launcher.pki.ZoneIdentity;

/**
 * Brings the services of a control machine from any state to ready. Create, join, restore and upgrade all end here, and each step can be repeated,
 * so all of them resume after an interruption.
 *
 * @param product returns StateMesh's own components in stages; a stage starts when the previous one is ready
 */
public record ControlPlane(
        Services services,
        Function<ControlMachine, List<List<ControlComponent>>> product,
        ControlProgress progress,
        Clock clock) {
    private static final int MAX_RESTARTS = 3;
    private static final int LOG_LINES = 12;

    /** Returns all components in the order in which they start. */
    public List<ControlComponent> components(ControlMachine machine) {
        return Stream.concat(
                        Stream.of(new EtcdComponent(machine), new ApiServerComponent(machine)),
                        laterStages(machine).stream().flatMap(List::stream))
                .toList();
    }

    private List<List<ControlComponent>> laterStages(ControlMachine machine) {
        return Stream.concat(
                        Stream.of(List.<ControlComponent>of(new ControllerManagerComponent(machine))),
                        product.apply(machine).stream())
                .toList();
    }

    List<ZoneIdentity> identities(ControlMachine machine) {
        return components(machine).stream()
                .flatMap(component -> component.identities().stream())
                .toList();
    }

    void issueCertificates(ControlMachine machine) throws IOException {
        ControlPki.ensure(machine, identities(machine), clock);
    }

    /** Starts etcd and the API server, but no controller. */
    public void startApi(ControlMachine machine) throws IOException {
        if (machine.record().phase() == ControlRecord.Phase.ESTABLISHED
                && Files.notExists(machine.etcd().data().resolve("member"))) {
            throw new StateMeshException(
                    ClusterErrors.ETCD_FAILED,
                    "the etcd data in " + machine.etcd().data() + " is missing.",
                    "if other control machines work, remove this one and join it again",
                    "otherwise restore a backup: statemesh zone restore FILE --replace");
        }
        issueCertificates(machine);
        for (ControlComponent component : List.of(new EtcdComponent(machine), new ApiServerComponent(machine))) {
            services.start(List.of(service(machine, component)));
            awaitReady(component);
        }
    }

    /** After {@link #startApi}, installs the zone's objects with changed settings and starts all other services. */
    public ControlMachine startZone(ControlMachine before, UnaryOperator<ZoneSettings> change) throws IOException {
        try (KubernetesClient administrator = before.administrator()) {
            progress.doing("zone", "installing resource definitions, roles and policies");
            progress.retry(KubernetesServers.API_SERVER, () -> {
                if (SharedGateway.adopt(administrator, before.folder())) {
                    issueCertificates(before);
                }
            });
            progress.retry(
                    KubernetesServers.API_SERVER,
                    () -> before.save(ZoneObjects.install(administrator, before, components(before), change)));
            ControlMachine machine = ControlMachine.read(before.folder());
            progress.retry(KubernetesServers.API_SERVER, () -> new Revocations(machine).load(administrator));
            new ControlLedger(this, machine).synchronize(administrator);
            for (List<ControlComponent> stage : laterStages(machine)) {
                start(machine, stage, administrator);
            }
            progress.retry(
                    KubernetesServers.API_SERVER,
                    () -> ZoneObjects.publishAddresses(administrator, ControlMembers.read(administrator)));
            ControlMachine established = machine.save(machine.record().withPhase(ControlRecord.Phase.ESTABLISHED));
            new EtcdComponent(established).configure();
            progress.retry(
                    KubernetesServers.API_SERVER,
                    () -> new ControlReleases(administrator, machine.name())
                            .finish(ControlReleases.installed(machine.versions())));
            return established;
        }
    }

    private void start(ControlMachine machine, List<ControlComponent> stage, KubernetesClient administrator)
            throws IOException {
        List<Service> configured = new ArrayList<>();
        for (ControlComponent component : stage) {
            configured.add(service(machine, component));
            progress.retry(KubernetesServers.API_SERVER, () -> component.beforeStart(administrator));
        }
        services.start(configured);
        for (ControlComponent component : stage) {
            awaitReady(component);
        }
        for (ControlComponent component : stage) {
            component.whenReady();
        }
    }

    /** Terminates and uninstalls all services in the reverse order of their start. */
    public void removeServices() throws IOException {
        for (Service service : services.installed().reversed()) {
            progress.doing(service.name(), "stopping");
            services.remove(service.name());
        }
    }

    /** A process reads its certificates at startup, so they are part of its revision. */
    static Service service(ControlMachine machine, ControlComponent component) throws IOException {
        Service service = component
                .configure()
                .reading(component.identities().stream()
                        .map(identity -> machine.folder().certificate(identity.name()))
                        .toArray(Path[]::new));
        return KeyRotation.in(machine.folder())
                .map(rotation -> rotation.marked(service))
                .orElse(service);
    }

    void awaitReady(ControlComponent component) throws IOException {
        String name = component.name();
        int restartsBefore = services.state(name).restarts();
        progress.await(name, () -> {
            ServiceState state = services.state(name);
            if (state.restarts() - restartsBefore >= MAX_RESTARTS) {
                throw new StateMeshException(
                        ClusterErrors.SERVICE_FAILS,
                        name + " keeps exiting.",
                        services.log(name, LOG_LINES),
                        List.of("statemesh host logs " + name, "run the same command again to resume"));
            }
            return state.running() ? component.missing() : Optional.of("it is not running");
        });
        progress.done(name, "ready");
    }
}
