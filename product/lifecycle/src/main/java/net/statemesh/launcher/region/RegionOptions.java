// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.region;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.RegistryAccount;
import net.statemesh.client.TowerRegistry;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.directory.RegionErrors;
import net.statemesh.directory.Registration;
import net.statemesh.gateway.GatewayKeys;
import net.statemesh.gateway.election.ElectionLoop;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.launcher.billing.BillingChoice;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.MachineSetup;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.control.SharedGateway;
import net.statemesh.launcher.control.ZoneCreation;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.machine.Ipv4Range;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Mixin of {@code zone create}: registers the zone in a region, and publishes its gateway candidates. */
public final class RegionOptions {
    @Option(
            names = "--region",
            paramLabel = "REGION",
            description =
                    "Register the zone in this region, with a free address range, and publish its gateway candidates. It needs --network or --chain, and the --key of the region's or the zone's owner.")
    private @Nullable String region;

    @Mixin
    private final RegistryAccount.KeyOption key = new RegistryAccount.KeyOption();

    /** Checks the machine and the registry, and only then registers the zone. Returns the creation with the zone's range. */
    public ZoneCreation register(
            Session session, ZoneFolder folder, ZoneCreation wanted, MachineSetup setup, BillingChoice billing)
            throws IOException {
        if (region == null) {
            return wanted;
        }
        Optional<ControlMachine> existing =
                ControlMachine.isIn(folder) ? Optional.of(ControlMachine.read(folder)) : Optional.empty();
        String chain = wanted.changes()
                .getOrDefault(
                        "chain",
                        existing.map(machine -> machine.settings().chain()).orElse(""));
        if (chain.isEmpty()) {
            throw RegionErrors.error(
                    RegionErrors.INVALID,
                    "--region needs the chain that the region's zones share.",
                    "add --network FILE or --chain URL");
        }
        RegistryAccount account = key.open(
                session, new TowerRegistry(List.of(chain.split(",", -1))).now().node());
        return register(session, folder, wanted, setup, billing, region, account);
    }

    public Optional<String> name() {
        return Optional.ofNullable(region);
    }

    public RegistryAccount.KeyOption key() {
        return key;
    }

    /** Registers the zone through an account that is already connected to the chain. */
    public static ZoneCreation register(
            Session session,
            ZoneFolder folder,
            ZoneCreation wanted,
            MachineSetup setup,
            BillingChoice billing,
            String region,
            RegistryAccount account)
            throws IOException {
        Optional<ControlMachine> existing =
                ControlMachine.isIn(folder) ? Optional.of(ControlMachine.read(folder)) : Optional.empty();
        Ipv4Range address = Ipv4Range.parse(wanted.address())
                .orElseThrow(() -> RegionErrors.error(
                        RegionErrors.INVALID,
                        "--address '" + wanted.address() + "' is not accepted for a gateway.",
                        "use the machine's IPv4 address"));
        Registration registration = account.begin();
        ZoneAddresses range = registration.addZone(
                region,
                wanted.name(),
                true,
                wanted.range().or(() -> existing.map(ControlMachine::addresses)),
                Tunnel.hostNetworks());
        if (existing.isPresent() && existing.get().record().members().size() > 1) {
            try (KubernetesClient administrator = existing.get().administrator()) {
                setup.plane()
                        .progress()
                        .retry(KubernetesServers.API_SERVER, () -> SharedGateway.adopt(administrator, folder));
            }
        }
        GatewayKeys keys = GatewayKeys.readOrGenerate(RegionRecord.home(folder));
        GatewayEndpoint endpoint = keys.endpoint(address, GatewayEndpoint.DEFAULT_PORT);
        registration
                .gatewayOf(wanted.name())
                .filter(other -> existing.isPresent() ? !other.isSameGateway(endpoint) : !other.equals(endpoint))
                .ifPresent(other -> requireReplaceable(wanted, existing, other));
        registration.publish(wanted.name(), candidates(folder, endpoint));
        ZoneCreation creation = wanted.withRange(range);
        creation.check(folder, setup, billing);
        if (RegionRecord.in(folder).isEmpty()) {
            requireFreePorts();
        }
        account.check(registration.calls());
        keys.store(RegionRecord.home(folder));
        account.send(registration.calls());
        RegionRecord.write(folder, region, List.of());
        session.console()
                .done("registered zone " + wanted.name() + " in region " + region + " with the range " + range);
        return creation;
    }

    private static List<GatewayEndpoint> candidates(ZoneFolder folder, GatewayEndpoint own) {
        List<Ipv4Range> addresses = ElectionLoop.addressesIn(folder.root().resolve(MeshService.NAME));
        return Stream.concat(addresses.stream().map(own::at), Stream.of(own))
                .distinct()
                .toList();
    }

    private static void requireFreePorts() {
        for (Port port : List.of(Port.tcp(GatewayEndpoint.DEFAULT_PORT), Port.udp(GatewayEndpoint.DEFAULT_PORT))) {
            if (!port.isFree()) {
                throw RegionErrors.error(
                        ClusterErrors.PORT_IN_USE,
                        "The gateway needs " + port + ", which another process uses.",
                        "find the process with 'ss -tulpn' and stop it");
            }
        }
    }

    /** A gateway can be set up again at its address, and can move within the zone once its machine has been removed. */
    private static void requireReplaceable(
            ZoneCreation wanted, Optional<ControlMachine> existing, GatewayEndpoint other) {
        String address = other.address().toString();
        boolean removed = existing.filter(machine -> machine.record().peers().stream()
                        .noneMatch(peer -> peer.address().equals(address)))
                .isPresent();
        if (!removed && !address.equals(wanted.address())) {
            throw RegionErrors.error(
                    RegionErrors.NAME_TAKEN,
                    "Zone " + wanted.name() + " already has a gateway at " + address + ".",
                    "for a new zone, choose another --name",
                    "to move the gateway, first remove its machine: statemesh zone control remove NAME");
        }
    }
}
