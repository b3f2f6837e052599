// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.role.RoleClient;

/** Keeps an nftables table that lets only control machines reach the ports of etcd. */
public final class EtcdFirewall {
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A reload of the machine's firewall may remove the table. */
    private static final Duration REINSTALL_INTERVAL = Duration.ofMinutes(1);

    private static final String REMOVAL = "add table inet statemesh_etcd\ndelete table inet statemesh_etcd\n";

    private List<String> installed = List.of();
    private Instant installedAt = Instant.EPOCH;

    /** The file {@code etcd/firewall.json}, which applies while no API server responds. */
    record Known(List<ControlMember> members, List<String> allowed) {}

    /** Loads the last rules before every start of etcd, which does not start if that fails. A new machine has no rules yet. */
    static Service before(Service etcd, ControlMachine machine, boolean hasSystemd) {
        String load = "test ! -e \"$STATEMESH_RULES\" || PATH=$PATH:/usr/sbin:/sbin nft -f \"$STATEMESH_RULES\"";
        Service service =
                etcd.withEnvironment("STATEMESH_RULES", script(machine).toString());
        // The plus sign exempts the command from the unit's sandbox.
        return hasSystemd
                ? service.withUnitSettings("ExecStartPre=+/bin/sh -c '" + load.replace("$", "$$") + "'")
                : service.wrappedIn("sh", "-ec", load + "; exec \"$@\"", "sh");
    }

    /** Follows the zone's members. If the local API server fails, this tries the others, and then throws. */
    public void follow(ControlMachine machine, Supplier<KubernetesClient> local, Instant now) throws IOException {
        Optional<Known> known = JsonFile.read(file(machine), Known.class);
        if (known.isPresent()) {
            install(machine, known.get().allowed(), now);
        }
        try {
            refresh(machine, local.get(), known, now);
        } catch (KubernetesClientException e) {
            // The cause may be this filter, if etcd's leader joined while this machine was away.
            for (ControlMember peer : machine.record()
                    .withPeers(known.map(Known::members).orElse(List.of()))
                    .peers()) {
                try (KubernetesClient remote =
                        RoleClient.of(peer.apiUrl(), machine.folder().pki(), ZoneIdentity.ADMIN.name())) {
                    remote.getConfiguration().setRequestRetryBackoffLimit(0);
                    refresh(machine, remote, known, now);
                    break;
                } catch (KubernetesClientException other) {
                    e.addSuppressed(other);
                }
            }
            throw e;
        }
    }

    private void refresh(ControlMachine machine, KubernetesClient client, Optional<Known> known, Instant now)
            throws IOException {
        List<ControlMember> members = ControlMembers.read(client);
        if (!members.contains(machine.record().self())) {
            return;
        }
        EtcdSources sources = EtcdSources.read(client);
        Known next = new Known(members, sources.allowed(members, now));
        install(machine, next.allowed(), now);
        if (!known.equals(Optional.of(next))) {
            JsonFile.write(file(machine), next);
        }
        if (!sources.isCurrent(machine.address(), members, now)) {
            EtcdSources.publish(client, machine.address(), members, now);
        }
    }

    private void install(ControlMachine machine, List<String> allowed, Instant now) throws IOException {
        if (!allowed.equals(installed)
                || Duration.between(installedAt, now).abs().compareTo(REINSTALL_INTERVAL) > 0) {
            Command.run(List.of("nft", "-f", "-"), REMOVAL + rules(allowed));
            if (!allowed.equals(installed)) {
                PrivateFile.write(script(machine), REMOVAL + rules(allowed));
            }
            installed = allowed;
            installedAt = now;
        }
    }

    private static String rules(List<String> allowed) {
        return """
                table inet statemesh_etcd {
                  chain input {
                    type filter hook input priority -10;
                    iif lo accept
                    tcp dport { %1$d, %2$d } ip saddr { %3$s } accept
                    tcp dport { %1$d, %2$d } drop
                  }
                }
                """.formatted(EtcdServer.CLIENT_PORT, EtcdServer.PEER_PORT, String.join(", ", allowed));
    }

    public static void remove() {
        Command.run(List.of("nft", "-f", "-"), REMOVAL);
    }

    private static Path file(ControlMachine machine) {
        return machine.etcd().home().resolve("firewall.json");
    }

    /** It is outside the folder to which etcd can write. */
    private static Path script(ControlMachine machine) {
        return machine.folder().root().resolve("etcd-firewall.nft");
    }
}
