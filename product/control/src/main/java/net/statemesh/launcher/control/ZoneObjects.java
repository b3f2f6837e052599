// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import net.statemesh.api.Annotations;
import net.statemesh.api.ControlAddresses;
import net.statemesh.api.FieldManagers;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.RouterMachines;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.identity.Identity;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.zone.exact.ServerSideApply;
import net.statemesh.zone.install.PublicAuthority;
import net.statemesh.zone.install.ZoneInstaller;
import org.jspecify.annotations.Nullable;

/** Installs what the API server of a zone with control machines must hold. */
final class ZoneObjects {
    private ZoneObjects() {}

    /** Prefers the API server's settings, because another control machine may have changed them. */
    static ZoneSettings settings(KubernetesClient administrator, ControlMachine machine) {
        return settings(stored(administrator), machine);
    }

    private static ZoneSettings settings(@Nullable ConfigMap present, ControlMachine machine) {
        return present == null ? machine.settings() : SettingChanges.validated(() -> ZoneSettings.from(present));
    }

    private static @Nullable ConfigMap stored(KubernetesClient administrator) {
        return administrator
                .configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .get();
    }

    static ZoneSettings changeSettings(
            KubernetesClient administrator, ControlMachine machine, UnaryOperator<ZoneSettings> change) {
        ConfigMap present = stored(administrator);
        ZoneSettings changed = change.apply(settings(present, machine));
        ConfigMap next = changed.toConfigMap();
        // The annotation describes the installed roles, which do not change here.
        if (present != null && ObjectMetadata.annotations(present).containsKey(Annotations.SUSPENSIONS)) {
            next.getMetadata().setAnnotations(Map.of(Annotations.SUSPENSIONS, "true"));
        }
        administrator.resource(next).patch(ServerSideApply.as(FieldManagers.INSTALL), next);
        return changed;
    }

    /** Tells clients and routers which machines serve. The key has its own field manager, so that a change of the settings keeps it. */
    static void publishAddresses(KubernetesClient administrator, List<ControlMember> members) {
        ConfigMap addresses = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .endMetadata()
                .addToData(
                        ControlAddresses.KEY,
                        members.stream().map(ControlMember::address).collect(Collectors.joining(",")))
                .addToData(
                        RouterMachines.CONTROL_PEERS_KEY,
                        members.stream().map(ControlMember::meshAddress).collect(Collectors.joining(",")))
                .build();
        administrator.resource(addresses).patch(ServerSideApply.as("statemesh-control-machines"), addresses);
    }

    /** Returns the machine's record with the settings and peers that the zone has now. */
    static ControlRecord install(
            KubernetesClient administrator,
            ControlMachine machine,
            List<ControlComponent> components,
            UnaryOperator<ZoneSettings> change) {
        ZoneSettings present = settings(administrator, machine);
        ZoneSettings settings = change.apply(present);
        if (present.edge().tcpPorts().isEmpty() && !settings.edge().tcpPorts().isEmpty()) {
            ControlReleases.requireUpgraded(
                    administrator,
                    ControlMembers.read(administrator).stream()
                            .map(ControlMember::name)
                            .filter(name -> !name.equals(machine.name()))
                            .toList(),
                    "--tcp-ports");
        }
        List<HasMetadata> manifests = components.stream()
                .flatMap(component -> component.manifests().stream())
                .distinct()
                .toList();
        new ZoneInstaller(administrator, manifests).onControlMachines().install(settings);

        IngressClass defaultClass = IngressClasses.own(true);
        administrator.resource(defaultClass).patch(ServerSideApply.as("statemesh-engine"), defaultClass);
        ZoneFolder folder = machine.folder();
        new PublicAuthority(administrator)
                .ensure(
                        settings,
                        () -> Identity.load(folder.certificate(ZonePki.PUBLIC_CA), folder.key(ZonePki.PUBLIC_CA)));
        List<ControlMember> members = ControlMembers.update(
                administrator,
                known -> known.isEmpty() ? List.of(machine.record().self()) : known);
        return machine.record().withSettings(settings).withPeers(members);
    }
}
