// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import net.statemesh.api.ZoneSettings;
import net.statemesh.cluster.etcd.EtcdClient;
import net.statemesh.cluster.etcd.EtcdMember;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.launcher.billing.LedgerStore;
import net.statemesh.machine.TcpProbe;

/** Inspects and removes the control machines of a zone from one of them. */
public record ControlPeers(ControlPlane plane, ControlMachine machine) {
    private static final int REQUEST_MILLIS = 5_000;

    /** The health of one control machine. */
    public record Health(String name, String address, String meshAddress, boolean etcd, boolean api) {}

    /** Returns the machines that the API server lists, or the last known ones while it is unavailable. */
    public List<ControlMember> members() {
        try (KubernetesClient administrator = machine.administrator()) {
            administrator.getConfiguration().setRequestRetryBackoffLimit(0);
            administrator.getConfiguration().setRequestTimeout(REQUEST_MILLIS);
            return ControlMembers.read(administrator);
        } catch (KubernetesClientException e) {
            plane.progress()
                    .doing(
                            KubernetesServers.API_SERVER,
                            "it is unavailable, so the list of control machines may be incomplete");
            return machine.record().members();
        }
    }

    public List<Health> health() throws IOException {
        List<Health> all = new ArrayList<>();
        for (ControlMember member : members()) {
            all.add(new Health(
                    member.name(),
                    member.address(),
                    member.meshAddress(),
                    machine.etcd().client(member.address()).isHealthy(),
                    HealthProbe.problem(machine.folder(), member.apiUrl() + "/readyz")
                            .isEmpty()));
        }
        return all;
    }

    /** Returns the machine with this name, or throws if removing it is not safe. */
    public ControlMember removable(String name) throws IOException {
        List<EtcdMember> voters = machine.etcd().localClient().members();
        ControlMember member =
                MemberRules.removable(members(), name, machine.record().self());
        MemberRules.requireQuorumAfterRemoval(voters, healthy(voters), member.address());
        try (KubernetesClient administrator = machine.administrator()) {
            ControlLedger.requireCopyBesides(administrator, member);
        }
        return member;
    }

    /** Removes a machine from etcd, the mesh and the settings. Its list entry goes last, so an interrupted removal can be repeated. */
    public void remove(ControlMember member) throws IOException {
        EtcdClient etcd = machine.etcd().localClient();
        plane.progress().retry(EtcdServer.SERVICE, () -> {
            Optional<EtcdMember> present = etcd.memberAt(member.address());
            if (present.isPresent()) {
                etcd.remove(present.get());
            }
        });
        try (KubernetesClient administrator = machine.administrator()) {
            plane.progress().retry(KubernetesServers.API_SERVER, () -> {
                for (ControlComponent component : plane.components(machine)) {
                    component.forget(administrator, member.name());
                }
                new LedgerStore(administrator).removeMember(member.name());
            });
            ControlMachine successor = machine.record().phase() == ControlRecord.Phase.ESTABLISHED
                            && new OwnChain(machine.folder()).exists()
                    ? takeOverChain(administrator, member)
                    : machine;
            plane.progress().retry(KubernetesServers.API_SERVER, () -> forget(administrator, successor, member));
        }
        plane.progress().done(member.name(), "removed");
    }

    /** Returns whether a machine validates the zone's own chain. */
    public boolean validates(ControlMember member) {
        try (KubernetesClient administrator = machine.administrator()) {
            return ZoneObjects.settings(administrator, machine).chain().equals(member.chainUrl());
        }
    }

    /** A key must sign in one place only. The chain is reachable only through the mesh, so leaving the mesh fences the previous validator. */
    private ControlMachine takeOverChain(KubernetesClient administrator, ControlMember previous) throws IOException {
        plane.progress()
                .await(
                        "mesh",
                        () -> TcpProbe.accepts(previous.meshAddress(), ControlMachine.CHAIN_PORT)
                                ? Optional.of(previous.name() + " is still connected")
                                : Optional.empty());
        // The settings change first, so that repeating the removal on a third machine cannot start a second validator.
        ControlRecord validating = machine.record().withOwnChain(true);
        plane.progress()
                .retry(
                        KubernetesServers.API_SERVER,
                        () -> ZoneObjects.changeSettings(
                                administrator,
                                machine,
                                present -> SettingChanges.movingChain(present, previous, validating)));
        return validates(validating.self())
                ? plane.startZone(machine.save(validating), UnaryOperator.identity())
                : machine;
    }

    private static void forget(KubernetesClient administrator, ControlMachine machine, ControlMember member)
            throws IOException {
        UnaryOperator<List<ControlMember>> without = members ->
                members.stream().filter(other -> !other.equals(member)).toList();
        List<ControlMember> before = ControlMembers.read(administrator);
        ZoneSettings settings = ZoneObjects.changeSettings(
                administrator,
                machine,
                present -> SettingChanges.movingChain(
                        SettingChanges.following(present, before, without.apply(before)), member, machine.record()));
        ZoneObjects.publishAddresses(administrator, without.apply(before));
        machine.save(machine.record().withSettings(settings).withPeers(ControlMembers.update(administrator, without)));
    }

    /** Throws if restarting this machine would interrupt a zone that is meant to tolerate it. */
    public void requireSafeRestart() throws IOException {
        List<EtcdMember> voters = votersIfHealthy();
        MemberRules.requireQuorumDuringRestart(voters, healthy(voters), machine.address());
    }

    /** Throws if other control machines still count on this one's vote. */
    public void requireNotNeeded() throws IOException {
        if (votersIfHealthy().size() > 1) {
            throw MemberRules.refused(
                    "this machine is a working member of a zone with other control machines.",
                    "first run this on one of them: statemesh zone control remove " + machine.name());
        }
    }

    private List<EtcdMember> votersIfHealthy() throws IOException {
        EtcdClient etcd = machine.etcd().localClient();
        return plane.services().state(EtcdServer.SERVICE).running() && etcd.isHealthy() ? etcd.members() : List.of();
    }

    private Set<String> healthy(List<EtcdMember> members) throws IOException {
        Set<String> addresses = new HashSet<>();
        for (EtcdMember member : members) {
            if (machine.etcd().client(member.address()).isHealthy()) {
                addresses.add(member.address());
            }
        }
        return addresses;
    }
}
