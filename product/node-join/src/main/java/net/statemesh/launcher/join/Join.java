// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.client.ZoneElection;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.launcher.invitation.Invitation;
import net.statemesh.tower.Operator;
import org.jspecify.annotations.Nullable;

/** Makes this machine a node. All checks come first; each later step looks at what is there, so that it can be run again at any point. */
public final class Join {
    /** What the operator says; null where he leaves it to the machine. */
    public record Wishes(
            @Nullable String name,
            @Nullable String address,
            @Nullable Path operatorKey) {}

    /**
     * What {@code -o json} prints.
     *
     * @param electionTime when {@code electionEpoch} ends, at the latest
     */
    public record Joined(
            String zone, String node, String operator, String nodeKey, long electionEpoch, String electionTime) {}

    private final Invitation invitation;
    private final Wishes wishes;
    private final Steps steps;

    public Join(Invitation invitation, Wishes wishes, Steps steps) {
        this.invitation = invitation;
        this.wishes = wishes;
        this.steps = steps;
    }

    /** Empty for a dry run, which ends after the checks. */
    public Optional<Joined> run(boolean dryRun) throws IOException, InterruptedException {
        try (MachineLock _ = MachineLock.take()) {
            String zone = invitation.zone();
            String hostname =
                    Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
            String name = Membership.nodeName(Membership.read(), zone, wishes.name(), hostname);
            List<String> rpc = invitation.rpc().stream().map(URI::toString).toList();
            Optional<SigningKey> brought =
                    Optional.ofNullable(wishes.operatorKey()).map(KeyFile::read);
            ClusterRecord cluster = cluster();
            KubernetesSeat kubernetes = new KubernetesSeat(cluster, name, steps);
            TowerSeat tower = new TowerSeat(zone, name, rpc, steps, Unit.TOWER);

            kubernetes.check(invitation, TowerKeys.nodeAddress());
            tower.check(brought);
            if (dryRun) {
                return Optional.empty();
            }

            Operator operator = tower.keys(brought);
            String account = operator.address().toString();
            String nodeKey = operator.nodeKey().toString();
            NodeRecords.write(Places.MEMBERSHIP, new Membership(zone, name, rpc, account));
            tower.take(operator);
            kubernetes.take(new Applicant(invitation, name, nodeKey, cluster.address()));
            ZoneElection.Chance election = tower.firstElection(operator);
            return Optional.of(new Joined(
                    zone,
                    name,
                    account,
                    nodeKey,
                    election.epoch(),
                    election.time().toString()));
        }
    }

    private ClusterRecord cluster() throws IOException {
        Optional<ClusterRecord> present = ClusterRecord.read();
        if (present.isPresent() && !present.get().isOf(invitation)) {
            throw new StateMeshException(
                    JoinErrors.JOINED_OTHERWISE,
                    "the invitation has another address or CA than the cluster that this machine has joined.",
                    List.of("joined: " + present.get().apiServer(), "invited to: " + invitation.apiServer()),
                    List.of(
                            "if the zone has moved, this stops the machine's workloads and keeps its tower: "
                                    + Places.STOP_NODE + " --forget",
                            "then run the same command again"));
        }
        String address = wishes.address() != null
                ? wishes.address()
                : present.map(ClusterRecord::address).orElse(null);
        return new ClusterRecord(invitation.agent(), invitation.apiServer(), invitation.authority(), address);
    }
}
