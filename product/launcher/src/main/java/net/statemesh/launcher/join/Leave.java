// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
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
            Optional<KubernetesSeat> kubernetes =
                    ClusterRecord.read().map(cluster -> new KubernetesSeat(cluster, membership.node(), steps));
            TowerSeat tower = new TowerSeat(membership.zone(), membership.node(), membership.rpc(), steps);
            if (kubernetes.isPresent()) {
                attempt("drain", kubernetes.get()::drain);
            }
            attempt("tower", tower::giveUp);
            tower.forget();
            if (kubernetes.isPresent()) {
                attempt("kubernetes", kubernetes.get()::giveUp);
            }
            Command.run(List.of(Places.STOP_NODE.toString(), "--forget"));
            Files.deleteIfExists(Places.MEMBERSHIP);
            steps.done(
                    "machine",
                    "has left " + membership.zone() + "; the key of " + membership.operator() + " stays in "
                            + Places.TOWER);
        }
    }

    private interface Step {
        void run() throws InterruptedException;
    }

    private void attempt(String name, Step step) throws InterruptedException {
        try {
            step.run();
        } catch (StateMeshException e) {
            if (!force) {
                List<String> next = new ArrayList<>(e.next());
                next.add("to leave without this step: statemesh node leave --force");
                throw new StateMeshException(e.code(), e.sentence(), e.evidence(), next, e);
            }
            steps.warn(name, "not done: " + e.sentence());
        }
    }
}
