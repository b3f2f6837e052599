// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Labels;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.volume.Volume;
import net.statemesh.join.grant.EdgeMachines;
import net.statemesh.join.grant.GrantStore;
import net.statemesh.join.grant.LastReplicas;
import net.statemesh.join.grant.MachineEntry;
import net.statemesh.join.grant.MachineRelease;
import net.statemesh.join.grant.MachineRelease.Role;
import net.statemesh.join.grant.MachineRelease.State;
import net.statemesh.join.grant.MachineRelease.Versions;
import net.statemesh.join.grant.ReleaseStore;
import net.statemesh.join.grant.Turn;
import net.statemesh.join.protocol.UpgradeReport;
import net.statemesh.machine.TcpProbe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records what nodes and edge machines run, and gives them the turn to upgrade. {@link Enrollment} authenticates them. */
final class UpgradeTurns {
    /** A machine cannot extend its turn. */
    private static final Duration TERM = Duration.ofMinutes(20);

    private static final int MAX_TURNS = 3;

    /** The status of volumes and pods lags behind a restart. */
    private static final Duration PAUSE = Duration.ofSeconds(15);

    /** The previous node may have lost its replicas. The limit keeps a customer's placement rule from halting the upgrade. */
    private static final Duration MAX_SPREAD_WAIT = Duration.ofMinutes(10);

    private static final String PAUSE_HOLDER = "the previous machine";
    private static final int IDLE_POLL_SECONDS = 60;
    private static final int BUSY_POLL_SECONDS = 10;
    private static final int MAX_POLLS_PER_SECOND = 2;
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeTurns.class);

    private final KubernetesClient client;
    private final InstantSource clock;
    private final ReleaseStore releases;
    private final Turn turn;

    UpgradeTurns(KubernetesClient client, InstantSource clock, boolean isVouched) {
        this.client = client;
        this.clock = clock;
        this.releases = new ReleaseStore(client);
        this.turn = isVouched ? Turn.ofNodes(client, clock) : Turn.ofUnvouchedNodes(client, clock);
    }

    UpgradeReport.Response handle(MachineEntry entry, UpgradeReport report, int machinesInZone) {
        Optional<Versions> agreed = UpgradeRules.target(releases.controlMachines());
        Versions target = agreed.orElse(Versions.UNKNOWN);
        MachineRelease machine =
                releases.change(entry.name(), entry.edgeAddress().isPresent() ? Role.EDGE : Role.NODE, before -> {
                    MachineRelease next = UpgradeRules.reported(before.at(clock.instant()), report, agreed);
                    if (before.at(clock.instant()).state() == State.UPGRADING && next.state() != State.UPGRADING) {
                        turn.pass(entry.name(), PAUSE_HOLDER, PAUSE);
                    }
                    return next;
                });
        boolean isCurrent = agreed.isPresent() && UpgradeRules.isCurrent(machine, target);
        Optional<String> obstacle;
        if (agreed.isEmpty()) {
            obstacle = Optional.of("the control machines have not finished their upgrade");
        } else if (isCurrent) {
            obstacle = Optional.of("this machine already runs the zone's versions");
        } else if (machine.state() == State.UPGRADING) {
            obstacle = Optional.empty();
        } else {
            obstacle = Turn.ofControlMachines(client, clock)
                    .holder()
                    .or(turn::holder)
                    .or(() -> entry.isVouched()
                            ? Optional.empty()
                            : Turn.ofNodes(client, clock).holder())
                    .map(UpgradeTurns::busy)
                    .or(() -> report.step() == UpgradeReport.Step.START ? start(machine, target) : Optional.empty());
        }
        return new UpgradeReport.Response(
                target.release(),
                target.kubernetes(),
                obstacle.orElse(""),
                hasFailed(machine, target),
                Math.max(
                        isCurrent || obstacle.isEmpty() ? IDLE_POLL_SECONDS : BUSY_POLL_SECONDS,
                        machinesInZone / MAX_POLLS_PER_SECOND));
    }

    /** A halt does not apply to a machine that has failed itself, so that it can be repaired. */
    private Optional<String> start(MachineRelease machine, Versions target) {
        if (machine.attempts(target) >= MAX_TURNS) {
            return Optional.of("this machine has used its " + MAX_TURNS + " turns for this release");
        }
        Optional<String> obstacle = (hasFailed(machine, target) ? Optional.<String>empty() : halt(machine, target))
                .or(() -> machine.role() == Role.EDGE ? unavailableEdge(machine) : endangeredVolume(machine))
                .or(() -> endangeredApplication(machine))
                .or(() -> turn.take(machine.name(), TERM).map(UpgradeTurns::busy));
        if (obstacle.isEmpty()) {
            releases.change(
                    machine.name(),
                    machine.role(),
                    before -> before.starting(target, clock.instant().plus(TERM)));
            LOG.info("event=upgrade-started machine={} release={}", machine.name(), target.release());
        }
        return obstacle;
    }

    private Optional<String> halt(MachineRelease machine, Versions target) {
        Map<String, String> failures = new HashMap<>();
        for (MachineRelease other : releases.all()) {
            if (other.role() != Role.CONTROL
                    && hasFailed(other, target)
                    && isInService(other)
                    && concerns(machine, other)) {
                failures.put(operator(other), other.name());
            }
        }
        return UpgradeRules.halt(operator(machine), failures);
    }

    /** The failure of an unvouched node halts only the nodes of its owner. */
    private boolean concerns(MachineRelease machine, MachineRelease failed) {
        return isVouched(failed.name()) || operator(failed).equals(operator(machine));
    }

    private boolean isVouched(String name) {
        return name.isEmpty() || new GrantStore(client).isVouched(name);
    }

    private boolean hasFailed(MachineRelease machine, Versions target) {
        return machine.at(clock.instant()).state() == State.FAILED && machine.attempts(target) > 0;
    }

    private boolean isInService(MachineRelease machine) {
        return machine.role() == Role.EDGE
                || Optional.ofNullable(client.nodes().withName(machine.name()).get())
                        .filter(node -> NodeUse.of(node).isOpen())
                        .isPresent();
    }

    /** All edge machines belong to the zone's owner. */
    private String operator(MachineRelease machine) {
        return machine.role() == Role.EDGE
                ? ""
                : new GrantStore(client)
                        .find(machine.name())
                        .flatMap(MachineEntry::terms)
                        .map(terms -> terms.labels().get(Labels.OPERATOR))
                        .orElse(machine.name());
    }

    private Optional<String> endangeredVolume(MachineRelease node) {
        return client.resources(Volume.class).inAnyNamespace().list().getItems().stream()
                .filter(volume -> volume.getStatus() != null
                        && UpgradeRules.endangers(node.name(), volume.getStatus(), this::isVouched))
                .findFirst()
                .map(volume -> "the volume " + volume.getMetadata().getName() + " is not in sync");
    }

    private Optional<String> endangeredApplication(MachineRelease node) {
        if (!turn.wasHeldWithin(MAX_SPREAD_WAIT)
                && !Turn.ofControlMachines(client, clock).wasHeldWithin(MAX_SPREAD_WAIT)) {
            return Optional.empty();
        }
        return LastReplicas.on(node.name(), client);
    }

    private Optional<String> unavailableEdge(MachineRelease machine) {
        EdgeMachines edges = new EdgeMachines(client, clock);
        int port = ZoneSettings.from(edges.settings()).httpsPort();
        return edges.list().stream()
                .filter(edge -> edge.phase() == EdgeMachines.Phase.PUBLISHED
                        && !edge.name().equals(machine.name()))
                .filter(edge -> !TcpProbe.accepts(edge.address(), port))
                .findFirst()
                .map(edge -> "the edge machine " + edge.name() + " is unavailable");
    }

    private static String busy(String holder) {
        return holder + " has the turn";
    }
}
