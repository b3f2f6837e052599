// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;

/** Renews the certificates of a control machine after two thirds of their lifetime. It needs no API server, so it also repairs expired ones. */
public record CertificateRenewal(ControlPlane plane) {
    /** From then on, a renewal no longer waits for the machine's turn. */
    private static final Duration URGENT = Duration.ofDays(7);

    /** Returns whether {@link #run} should be called now. Machines take turns by the hour, so that their restarts do not coincide. */
    public boolean isDue(ControlMachine machine) {
        Instant now = plane.clock().instant();
        boolean hasTurn =
                Duration.between(Instant.EPOCH, now).toHours() % ControlMember.MAX_MACHINES == machine.number() - 1;
        ZoneFolder folder = machine.folder();
        try {
            return Files.exists(unfinished(machine))
                    || names(machine).stream()
                            // The upgrade issues the first certificate of a new component, in the machine's turn.
                            .filter(name -> Files.exists(folder.certificate(name)) || Files.exists(folder.key(name)))
                            .map(name -> Identity.load(folder.certificate(name), folder.key(name)))
                            .anyMatch(identity -> (hasTurn && identity.expiresSoon(now))
                                    || now.plus(URGENT)
                                            .isAfter(identity.certificate()
                                                    .getNotAfter()
                                                    .toInstant())
                                    || now.isBefore(identity.certificate()
                                            .getNotBefore()
                                            .toInstant()));
        } catch (StateMeshException e) {
            return true; // A missing or damaged certificate is issued again.
        }
    }

    /** Renews the certificates that are due, and restarts their services one at a time. */
    public void run(ControlMachine machine) throws IOException {
        PrivateFile.write(unfinished(machine), "");
        plane.issueCertificates(machine);
        for (ControlComponent component : plane.components(machine)) {
            if (!component.identities().isEmpty()) {
                plane.services().start(List.of(ControlPlane.service(machine, component)));
                awaitReady(machine, component);
            }
        }
        Files.delete(unfinished(machine));
    }

    /** A service that writes at its start cannot become ready while etcd is full, and the remaining ones still need their certificates. */
    private void awaitReady(ControlMachine machine, ControlComponent component) throws IOException {
        try {
            plane.awaitReady(component);
        } catch (StateMeshException e) {
            if (!new EtcdComponent(machine).isFull()) {
                throw e;
            }
            plane.progress().doing(component.name(), "warning: it is not ready, and etcd is full");
        }
    }

    /** Returns when the first certificate expires. */
    public Instant expiry(ControlMachine machine) {
        return names(machine).stream()
                .map(machine.folder()::certificate)
                .filter(Files::exists)
                .map(file ->
                        PemFiles.readCertificates(file).getFirst().getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    private List<String> names(ControlMachine machine) {
        return Stream.concat(Stream.of(ZoneIdentity.ADMIN), plane.identities(machine).stream())
                .map(ZoneIdentity::name)
                .toList();
    }

    /** Exists while a service may still use its old certificate. */
    private static Path unfinished(ControlMachine machine) {
        return machine.folder().pki().resolve("renewal-unfinished");
    }
}
