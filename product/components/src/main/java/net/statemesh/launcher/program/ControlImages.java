// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import net.statemesh.api.SystemNames;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.image.OnDemandImages;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.registry.ImageReplication;
import net.statemesh.launcher.registry.RegistryClearing;
import net.statemesh.launcher.registry.RegistryTokens;
import net.statemesh.launcher.registry.ReplicaServer;
import net.statemesh.machine.DiskReserve;
import net.statemesh.machine.Parts;

/** The registry's token service, garbage collection and replication, which run in the master's process on each control machine. */
final class ControlImages {
    private static final Duration REPLICATION_INTERVAL = Duration.ofSeconds(3);

    private ControlImages() {}

    /** @param master the identity that the masters of all control machines have */
    static void start(
            Parts parts, ControlMachine machine, ZoneIdentity master, KubernetesClient client, OnDemandImages services)
            throws IOException {
        ZoneFolder folder = machine.folder();
        String registry = machine.settings().registry();
        SharedIndexInformer<Namespace> namespaces = parts.keep(
                        client.namespaces().runnableInformer(0).exceptionHandler((_, _) -> true))
                .run();
        LongSupplier spareBytes = RegistryTokens.spareBytes(folder, DiskReserve::ofControlMachine);
        ImageReplication images =
                new ImageReplication(folder.registryImages(), MutualTls.of(folder, master.name()), spareBytes);
        // No token is issued while this machine may still have the images of a deleted project.
        images.follow(uids(namespaces));
        parts.keep(new RegistryTokens(
                        folder,
                        RegistryProgram.NAME,
                        new InetSocketAddress(RegistryTokens.PORT),
                        ControlMachine.LOCAL_API,
                        registry,
                        spareBytes))
                .serving(services);
        parts.keep(RegistryClearing.start(client, registry, folder.registryImages()));
        parts.keep(new ReplicaServer(
                new InetSocketAddress(machine.meshAddress(), ReplicaServer.PORT),
                MutualTls.of(folder, RegistryProgram.NAME),
                master.subject(),
                images));
        parts.keep(Daemon.start("image-replication", Set.of(IOException.class, KubernetesClientException.class), () -> {
            images.follow(uids(namespaces));
            pull(images, machine.record().withPeers(ControlMembers.read(client)).peers());
            return REPLICATION_INTERVAL;
        }));
    }

    /** Lets the masters read the list of control machines. */
    static List<HasMetadata> manifests() {
        String rbac = "rbac.authorization.k8s.io";
        ObjectMeta name = new ObjectMetaBuilder()
                .withNamespace(SystemNames.NAMESPACE)
                .withName("statemesh-image-replication")
                .build();
        return List.of(
                new RoleBuilder()
                        .withMetadata(name)
                        .addNewRule()
                        .withApiGroups("")
                        .withResources("configmaps")
                        .withResourceNames(ControlMembers.CONFIG_MAP)
                        .withVerbs("get")
                        .endRule()
                        .build(),
                new RoleBindingBuilder()
                        .withMetadata(name)
                        .withNewRoleRef(rbac, "Role", name.getName())
                        .addNewSubject(rbac, "Group", SystemNames.MASTERS_GROUP, null)
                        .build());
    }

    private static Map<String, String> uids(SharedIndexInformer<Namespace> namespaces) {
        return namespaces.getStore().list().stream()
                .map(Namespace::getMetadata)
                .collect(Collectors.toMap(ObjectMeta::getName, ObjectMeta::getUid));
    }

    private static void pull(ImageReplication images, List<ControlMember> peers) throws IOException {
        List<String> failures = new ArrayList<>();
        for (ControlMember peer : peers) {
            try {
                images.pull(peer.meshAddress() + ":" + ReplicaServer.PORT);
            } catch (IOException e) {
                failures.add(peer.name() + ": " + e.getMessage());
            }
        }
        if (!failures.isEmpty()) {
            throw new IOException("images were not copied from " + String.join("; ", failures));
        }
    }
}
