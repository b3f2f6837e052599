// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import net.statemesh.api.ControlAddresses;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.daemon.Daemon;
import net.statemesh.identity.PemFiles;
import net.statemesh.join.protocol.EnrollmentEndpoint;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.machine.Parts;

/** Keeps the {@link EnrollmentEndpoint} in the registry while the zone is open. It follows the zone's CAs and control machines. */
public final class EnrollmentPublisher {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The registry's limit. */
    private static final int MAX_ENDPOINTS = 8;

    private EnrollmentPublisher() {}

    /** Acts on the validator of the zone's own chain, or on a shared network while this machine leads. */
    public static void start(ControlMachine machine, BooleanSupplier leads, KubernetesClient client, Parts parts) {
        boolean validates = machine.record().ownChain();
        Optional<ZoneAuthority> authority = validates
                ? Optional.of(ZoneAuthority.of(machine, machine.folder().accountKey()))
                : ZoneAuthority.delegated(machine);
        if (authority.isEmpty()) {
            return;
        }
        SharedIndexInformer<ConfigMap> settings = parts.keep(client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .runnableInformer(0)
                .exceptionHandler((_, _) -> true));
        var _ = settings.start();
        parts.keep(Daemon.start("enrollment-endpoint", Set.of(StateMeshException.class), () -> {
            if (validates || leads.getAsBoolean()) {
                for (ConfigMap zone : settings.getStore().list()) {
                    OpenTerms.of(zone)
                            .ifPresent(terms -> publish(
                                    authority.get(), terms.open() ? endpoint(machine, zone) : Optional.empty()));
                }
            }
            return INTERVAL;
        }));
    }

    private static Optional<EnrollmentEndpoint> endpoint(ControlMachine machine, ConfigMap zone) {
        List<URI> servers =
                ControlAddresses.parse(zone.getData().getOrDefault(ControlAddresses.KEY, machine.address())).stream()
                        .map(ZoneProfile::enrollmentUrl)
                        .toList();
        return Optional.of(EnrollmentEndpoint.of(
                servers, PemFiles.readCertificates(machine.folder().certificate(ZonePki.ZONE_CA))));
    }

    private static void publish(ZoneAuthority authority, Optional<EnrollmentEndpoint> wanted) {
        authority
                .state()
                .registry()
                .find(RegistryEntry.Kind.ZONE, authority.zone())
                .ifPresent(entry -> {
                    List<String> endpoints = merged(entry.endpoints(), wanted);
                    if (!endpoints.equals(entry.endpoints())) {
                        authority.send(
                                "update the enrollment endpoint",
                                List.of(RegistryCalls.setEndpoints(RegistryEntry.Kind.ZONE, entry.name(), endpoints)));
                    }
                });
    }

    /** The region service keeps its gateways last, so the two agree on the order, and a full list loses a standby gateway. */
    static List<String> merged(List<String> present, Optional<EnrollmentEndpoint> wanted) {
        return Stream.concat(
                        wanted.map(EnrollmentEndpoint::toString).stream(),
                        present.stream().filter(text -> !text.startsWith(EnrollmentEndpoint.SCHEME)))
                .limit(MAX_ENDPOINTS)
                .toList();
    }
}
