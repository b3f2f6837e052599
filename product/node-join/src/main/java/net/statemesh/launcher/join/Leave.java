// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import net.statemesh.launcher.host.PackagedUnit;
import net.statemesh.launcher.process.Command;

/** Takes this machine out of its zone: its replicas first, while it is still elected. It can be run again at any point. */
public final class Leave {
    private final Membership membership;
    private final Steps steps;
    private final boolean force;

    /** @param force whether to go on when the zone or the chain does not do its part */
    public Leave(Membership membership, Steps steps, boolean force) {
        this.membership = membership;
        this.steps = steps;
        this.force = force;
    }

    public void run() throws IOException, InterruptedException {
        try (MachineLock _ = MachineLock.take()) {
            if (Files.exists(Places.NODE)) {
                new EnrolledLeave(membership, steps, force).run();
                return;
            }
            Optional<KubernetesSeat> kubernetes =
                    ClusterRecord.read().map(cluster -> new KubernetesSeat(cluster, membership.node(), steps));
            TowerSeat tower = new TowerSeat(membership.zone(), membership.node(), membership.rpc(), steps);
            Runnable stop = new PackagedUnit("statemesh-tower.service")::stop;
            if (kubernetes.isPresent()) {
                steps.attempt("drain", force, kubernetes.get()::drain);
            }
            steps.attempt("tower", force, () -> tower.giveUp(stop));
            tower.forget(stop);
            if (kubernetes.isPresent()) {
                steps.attempt("kubernetes", force, kubernetes.get()::giveUp);
            }
            Command.run(List.of(Places.STOP_NODE.toString(), "--forget"));
            Files.deleteIfExists(Places.MEMBERSHIP);
            steps.done(
                    "machine",
                    "has left " + membership.zone() + "; the key of " + membership.operator() + " stays in "
                            + Places.TOWER);
        }
    }
}
