// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.checks.AddressCheck;
import net.statemesh.cluster.checks.ClockCheck;
import net.statemesh.cluster.etcd.EtcdClient;
import net.statemesh.cluster.etcd.EtcdMember;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.cluster.upstream.Version;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.RoleClient;

/** Adds this machine to the control machines of a running zone. A backup supplies the zone's keys, and etcd replicates the data. */
public record ControlJoin(String address, boolean behindNat, Optional<String> machineName, MachineSetup setup) {
    public ControlMachine run(ZoneFolder folder, UnpackedBackup backup) throws IOException {
        ControlPlane plane = setup.plane();
        ClockCheck.requireAfter(plane.clock().instant(), backup.createdAt(), "the backup was taken");
        ControlMachine machine =
                ControlMachine.isIn(folder) ? resume(ControlMachine.read(folder), backup) : begin(folder, backup);
        if (machine.record().phase() == ControlRecord.Phase.JOINING) {
            backup.moveInto(machine, "pki"::equals);
            backup.chain().copyTo(new OwnChain(folder));
            plane.issueCertificates(machine);
            joinEtcd(machine);
        }
        ControlMachine joined = ControlMachine.read(folder);
        plane.startApi(joined);
        ControlMachine ready = plane.startZone(joined, UnaryOperator.identity());
        // Its router is published only now that it serves.
        List<ControlMember> members = ready.record().members();
        try (KubernetesClient administrator = ready.administrator()) {
            plane.progress()
                    .retry(
                            KubernetesServers.API_SERVER,
                            () -> ZoneObjects.changeSettings(
                                    administrator,
                                    ready,
                                    settings -> SettingChanges.following(settings, members, members)));
        }
        return ready;
    }

    private ControlMachine resume(ControlMachine machine, UnpackedBackup backup) throws IOException {
        machine.requireFinishedOr(ControlRecord.Phase.JOINING);
        backup.requireZoneOf(machine);
        machine.requireUnchanged("--address", address, machine.address());
        machineName.ifPresent(given -> machine.requireUnchanged("--machine", given, machine.name()));
        return machine;
    }

    private ControlMachine begin(ZoneFolder folder, UnpackedBackup backup) throws IOException {
        ControlMachine source = backup.source();
        AddressCheck.requireUsable(address, source.addresses().range());
        if (KeyRotation.unfinishedIn(source.folder()).isPresent()) {
            throw duringRotation("the backup was taken during a rotation of the zone's keys.");
        }
        ControlPki.ensure(source, List.of(), setup.plane().clock());
        try (KubernetesClient remote = client(source, contact(source))) {
            if (!new RotationStore(remote).read().isEmpty()) {
                throw duringRotation("the zone is rotating its keys.");
            }
            List<ControlMember> members = ControlMembers.read(remote);
            ControlMember self = MemberRules.admit(
                    members, machineName.orElse(ControlMachine.hostName()), address, source.addresses());
            if (remote.nodes().withName(self.name()).get() != null) {
                throw MemberRules.refused(
                        "the zone has a node named " + self.name() + ".", "choose another name: --machine NAME");
            }
            ControlMachine planned = new ControlMachine(
                    folder,
                    new ControlRecord(
                            ControlRecord.FORMAT,
                            ControlRecord.Phase.JOINING,
                            self,
                            behindNat,
                            ZoneObjects.settings(remote, source),
                            source.record().range(),
                            false,
                            "",
                            members));
            if (OwnChain.validator(planned.settings(), members).isPresent()) {
                backup.chain()
                        .requireRecent(backup.createdAt(), setup.plane().clock().instant());
            }
            setup.check(planned);
            Version running = Version.in(remote.getKubernetesVersion().getGitVersion())
                    .orElse(backup.versions().kubernetes());
            return planned.save(setup.install(
                    planned,
                    Optional.of(new ControlVersions(running, backup.versions().etcd()))));
        } catch (KubernetesClientException e) {
            throw new StateMeshException(
                    ClusterErrors.UNREACHABLE,
                    "the zone's API server cannot list the control machines.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("on a control machine: statemesh zone control list"),
                    e);
        }
    }

    private void joinEtcd(ControlMachine machine) throws IOException {
        ControlPlane plane = setup.plane();
        if (Files.exists(machine.etcd().data().resolve("member"))) {
            startEtcd(machine); // An earlier attempt may have got a vote, which the quorum now needs.
        }
        ControlMember contact = contact(machine);
        EtcdClient etcd = machine.etcd().client(contact.address());
        plane.progress().doing(EtcdServer.SERVICE, "joining through " + contact.name());
        try (KubernetesClient remote = client(machine, contact)) {
            plane.progress().retry(EtcdServer.SERVICE, () -> {
                List<ControlMember> members = ControlMembers.update(
                        remote,
                        known -> MemberRules.including(known, machine.record().self()));
                if (etcd.memberAt(address).isEmpty()) {
                    etcd.addLearner(machine.name(), address);
                }
                List<String> inEtcd =
                        etcd.members().stream().map(EtcdMember::address).toList();
                machine.save(machine.record()
                        .withPeers(members.stream()
                                .filter(member -> inEtcd.contains(member.address()))
                                .toList()));
            });
        }
        startEtcd(ControlMachine.read(machine.folder()));
        plane.progress().retry(EtcdServer.SERVICE, () -> {
            Optional<EtcdMember> learner = etcd.memberAt(address).filter(EtcdMember::learner);
            if (learner.isPresent()) {
                etcd.promote(learner.get());
            }
        });
    }

    private void startEtcd(ControlMachine machine) throws IOException {
        setup.plane().services().start(List.of(ControlPlane.service(machine, new EtcdComponent(machine))));
    }

    private ControlMember contact(ControlMachine machine) throws IOException {
        return JoinContact.find(
                machine.folder(),
                address,
                machine.record().members().stream()
                        .filter(member -> !member.address().equals(address))
                        .toList(),
                setup.plane());
    }

    private static KubernetesClient client(ControlMachine machine, ControlMember contact) {
        return RoleClient.of(contact.apiUrl(), machine.folder().pki(), ZoneIdentity.ADMIN.name());
    }

    private static StateMeshException duringRotation(String sentence) {
        return MemberRules.refused(sentence, "join with a backup that was taken after: statemesh zone rotate finish");
    }
}
