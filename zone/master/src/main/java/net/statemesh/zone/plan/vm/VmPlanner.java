// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.vm;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.Phase;
import net.statemesh.api.application.ReplicaStatus;
import net.statemesh.api.validation.Violation;
import net.statemesh.api.validation.VmValidation;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.api.vm.VmImage;
import net.statemesh.api.vm.VmSettings;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.api.vm.VmStatus;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next write for a virtual machine, which runs as an Application that it owns.
 *
 * @param application the Application with the machine's name, whatever its owner
 * @param pods the replicas of that Application
 * @param hasKvmNode whether a schedulable node has KVM
 */
public record VmPlanner(
        VirtualMachine machine,
        @Nullable Application application,
        List<Pod> pods,
        VmSettings settings,
        boolean hasKvmNode) {
    private static final String NO_KVM = "No schedulable node has KVM, and this machine may not use software emulation."
            + " It starts when a node has KVM, or when you set spec.allowEmulation to true.";

    public VmStep next() {
        VmSpec spec = machine.getSpec();
        String name = machine.getMetadata().getName();
        if (application != null && !application.hasOwnerReferenceFor(machine)) {
            return report(
                    VmStatus.Phase.FAILED,
                    Reason.INVALID,
                    "The project already has an application named '" + name + "'.");
        }
        if (!spec.stopped() && StopCause.recordedIn(machine).isPresent()) {
            return new VmStep.ClearStopCause();
        }
        List<Violation> violations = VmValidation.check(name, spec);
        if (!violations.isEmpty()) {
            // An invalid change leaves the guest running, but must not prevent a stop.
            return spec.stopped()
                            && application != null
                            && !application.getSpec().stopped()
                    ? new VmStep.Apply(
                            application.getSpec().toBuilder().stopped(true).build())
                    : report(
                            VmStatus.Phase.FAILED,
                            Reason.INVALID,
                            violations.getFirst().sentence() + ".");
        }
        if (runnerImage().isEmpty()) {
            return report(
                    VmStatus.Phase.FAILED,
                    Reason.INVALID,
                    "Virtual machines are not enabled. The zone's administrator must run: statemesh vms enable");
        }
        ApplicationSpec wanted = new VmBlueprint(machine, runnerImage(), usesKvm(), isImportOnly()).spec();
        if (application == null || !wanted.equals(application.getSpec())) {
            return new VmStep.Apply(wanted);
        }
        if (!observed().observedGeneration().equals(application.getMetadata().getGeneration())) {
            return whileUnobserved();
        }
        return spec.stopped() ? whileStopped() : requestedStop().orElseGet(this::whileStarted);
    }

    /** Returns the current spec while the guest must not be restarted for a new runner image or a new KVM node. */
    private Optional<ApplicationSpec> pinned() {
        return Optional.ofNullable(application)
                .map(Application::getSpec)
                .filter(current -> !current.stopped()
                        && Objects.equals(
                                current.restartNonce(), machine.getSpec().restartNonce()));
    }

    private String runnerImage() {
        return application != null
                        && (pinned().isPresent() || settings.runnerImage().isEmpty())
                ? application.getSpec().containers().getFirst().image()
                : settings.runnerImage();
    }

    private boolean usesKvm() {
        boolean isPreferred = hasKvmNode || !settings.allowsEmulationOf(machine.getSpec());
        boolean isPlaced = pods.stream().anyMatch(pod -> pod.getSpec().getNodeName() != null);
        return Objects.equals(machine.getSpec().allowEmulation(), false)
                || pinned().map(current -> VmPods.usesKvm(current) && (isPlaced || isPreferred))
                        .orElse(isPreferred);
    }

    private boolean isImportOnly() {
        VmImage image = machine.getSpec().image();
        return !wasImported() && image != null && image.origin() == VmImage.Origin.REGISTRY;
    }

    private Optional<VmStep> requestedStop() {
        return pods.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .filter(pod -> Objects.equals(
                        observed().revision(), pod.getMetadata().getLabels().get(Labels.REVISION)))
                .flatMap(pod -> StopCause.reportedBy(pod, wasImported())
                        .<VmStep>map(cause ->
                                new VmStep.Stop(cause, pod.getMetadata().getUid()))
                        .stream())
                .findFirst();
    }

    /**
     * It is not known yet whether the change restarts a running guest, so its status stays at the previous generation.
     */
    private VmStep whileUnobserved() {
        if (machine.getSpec().stopped()) {
            return report(VmStatus.Phase.STOPPING, null, null);
        }
        return previous().phase() == VmStatus.Phase.RUNNING
                ? new VmStep.Report(previous())
                : report(startingPhase(), null, null);
    }

    private VmStep whileStopped() {
        StopCause cause = StopCause.recordedIn(machine).orElse(null);
        if (cause == null) {
            return report(stoppingPhase(), Reason.STOPPED_BY_USER, null);
        }
        boolean discards = !cause.emptyClaims().isEmpty() && !wasImported();
        if (!cause.isFailure() || (discards && !pods.isEmpty())) {
            return report(stoppingPhase(), cause.reason(), cause.message());
        }
        VmStep.Report failure = report(VmStatus.Phase.FAILED, cause.reason(), cause.message());
        return discards && !failure.status().equals(previous())
                ? new VmStep.Discard(cause.emptyClaims(), failure.status())
                : failure;
    }

    private VmStep whileStarted() {
        Optional<Condition> rejection =
                observed().condition(ConditionTypes.ACCEPTED).filter(accepted -> !accepted.holds());
        if (rejection.isPresent()) {
            return report(
                    VmStatus.Phase.FAILED,
                    rejection.get().reason(),
                    rejection.get().message());
        }
        Phase phase = Absent.or(observed().phase(), Phase.PENDING);
        if (phase == Phase.SERVING) {
            return report(isImportOnly() ? VmStatus.Phase.STARTING : VmStatus.Phase.RUNNING, null, null, true);
        }
        // The readiness port is closed during an import, which is not a fault.
        Optional<Condition> obstacle = observed()
                .condition(ConditionTypes.SERVING)
                .filter(serving -> !serving.holds()
                        && !List.of(Reason.PORT_NOT_LISTENING, Reason.PROBE_FAILED, Reason.WAITING_FOR_READINESS)
                                .contains(serving.reason()));
        if (obstacle.isEmpty()) {
            return report(startingPhase(), null, null);
        }
        Condition cause = obstacle.get();
        if (List.of(Reason.OUT_OF_FUNDS, Reason.SPEND_LIMIT_REACHED, Reason.PROJECT_SUSPENDED)
                .contains(cause.reason())) {
            return report(stoppingPhase(), cause.reason(), cause.message());
        }
        boolean lacksKvm = cause.reason().equals(Reason.UNSCHEDULABLE) && usesKvm() && !hasKvmNode;
        // A pending application waits for a node or for quota, which only an administrator can add.
        return report(
                phase == Phase.FAILED || phase == Phase.PENDING ? VmStatus.Phase.FAILED : startingPhase(),
                cause.reason(),
                lacksKvm ? NO_KVM : cause.message());
    }

    private VmStatus.Phase stoppingPhase() {
        return pods.isEmpty() ? VmStatus.Phase.STOPPED : VmStatus.Phase.STOPPING;
    }

    private VmStatus.Phase startingPhase() {
        return wasImported() ? VmStatus.Phase.STARTING : VmStatus.Phase.IMPORTING;
    }

    private boolean wasImported() {
        return previous().imported();
    }

    private VmStatus previous() {
        return Absent.or(machine.getStatus(), VmStatus.NEW);
    }

    private ApplicationStatus observed() {
        return application == null || !application.hasOwnerReferenceFor(machine)
                ? ApplicationStatus.NONE
                : application.state();
    }

    private VmStep.Report report(VmStatus.Phase phase, @Nullable String reason, @Nullable String message) {
        return report(phase, reason, message, wasImported());
    }

    private VmStep.Report report(
            VmStatus.Phase phase, @Nullable String reason, @Nullable String message, boolean imported) {
        // Unready replicas, such as the one on a lost node, are listed first, so take the last.
        Optional<ReplicaStatus> replica =
                observed().replicaStatuses().reversed().stream().findFirst();
        return new VmStep.Report(new VmStatus(
                phase,
                reason,
                message,
                machine.getMetadata().getGeneration(),
                imported,
                application != null && !VmPods.usesKvm(application.getSpec()),
                replica.map(ReplicaStatus::name).orElse(null),
                replica.map(ReplicaStatus::node).orElse(null),
                observed().urls()));
    }
}
