// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.billing.LedgerSharing;
import net.statemesh.launcher.billing.LedgerStore;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.PrivateFile;

/** Lets a control machine take part in billing, and follow changes that were made on other machines. */
public record ControlLedger(ControlPlane plane, ControlMachine machine) {
    public static final String DATABASE = "postgres";
    public static final String BILLING = "billing";

    /** Updates the files from which the two services are configured. */
    void synchronize(KubernetesClient administrator) throws IOException {
        plane.progress().retry(KubernetesServers.API_SERVER, () -> {
            if (ControlMembers.read(administrator).size() == 1) {
                sharing(administrator).publishAlone(machine.record().phase() == ControlRecord.Phase.RESTORING);
            } else {
                sharing(administrator).exchange(this::stopServices);
                plane.issueCertificates(machine);
            }
        });
        if (BillingRecord.isIn(machine.folder()) && database().server().isEmpty() && isInstalled(DATABASE)) {
            plane.services().remove(DATABASE);
        }
    }

    /** Returns whether {@link #follow} should be called. */
    public boolean isDue(KubernetesClient administrator) {
        // This throws while the API server is down, which leaves the machine's lock to a backup or a restore.
        boolean hasPeers = ControlMembers.read(administrator).size() > 1;
        return Files.exists(unfinished()) || (hasPeers && sharing(administrator).isDue());
    }

    /** Updates the files, and restarts the services that have changed. The caller holds the machine's lock. */
    public void follow(KubernetesClient administrator) throws IOException {
        PrivateFile.write(unfinished(), "");
        synchronize(administrator);
        for (ControlComponent component : plane.components(machine)) {
            if (Set.of(DATABASE, BILLING).contains(component.name())) {
                plane.services().start(List.of(ControlPlane.service(machine, component)));
            }
        }
        Files.delete(unfinished());
    }

    /** Throws if removing a machine could lose commits. */
    static void requireCopyBesides(KubernetesClient administrator, ControlMember member) {
        if (new LedgerStore(administrator).dependsOn(member.name())) {
            throw MemberRules.refused(
                    member.name() + " is the only machine that is known to have the whole ledger.",
                    "wait until it has a synchronous standby; if it is lost for good, promote the most recent standby: kubectl -n "
                            + LedgerStore.NAMESPACE + " delete configmap " + LedgerStore.SYNC);
        }
    }

    /** PostgreSQL waits for its clients, so billing stops first. */
    private void stopServices() throws IOException {
        for (String name : List.of(BILLING, DATABASE)) {
            if (isInstalled(name)) {
                plane.services().stop(name);
            }
        }
    }

    private boolean isInstalled(String name) throws IOException {
        return plane.services().installed().stream()
                .anyMatch(service -> service.name().equals(name));
    }

    private LedgerSharing sharing(KubernetesClient administrator) {
        return new LedgerSharing(database(), new LedgerStore(administrator), machine.name(), machine.meshAddress());
    }

    private LedgerDatabase database() {
        return LedgerDatabase.onControlMachine(machine.folder());
    }

    private Path unfinished() {
        return machine.folder().root().resolve("ledger-unfinished");
    }
}
