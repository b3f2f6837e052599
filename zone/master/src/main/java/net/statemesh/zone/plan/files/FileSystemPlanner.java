// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.files;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.Phase;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.files.FileSystemStatus;
import net.statemesh.api.files.ServicePod;
import net.statemesh.api.validation.FileSystemValidation;
import net.statemesh.api.validation.Violation;
import net.statemesh.zone.image.ServiceImages;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next step for a file system. No step deletes data.
 *
 * @param keys the entries of the owner's Secret, or null if it does not exist
 * @param secret the mount Secret, if this file system owns one
 * @param application the Application with the service's name, whatever its owner
 * @param pods the replicas of that Application
 */
public record FileSystemPlanner(
        FileSystem fileSystem,
        ServiceImages.State image,
        @Nullable Map<String, String> keys,
        ZoneBucket bucket,
        @Nullable MountSecret secret,
        @Nullable Application application,
        List<Pod> pods) {
    private static final List<String> STARTING =
            List.of(Reason.PORT_NOT_LISTENING, Reason.PROBE_FAILED, Reason.WAITING_FOR_READINESS);

    private static final List<Integer> REJECTIONS = List.of(ServicePod.EXIT_REJECTED, ServicePod.EXIT_BUCKET_UNUSABLE);

    public FileSystemStep next() {
        Optional<Violation> violation = Stream.concat(
                        FileSystemValidation.check(name(), fileSystem.getSpec()).stream(), movedBucket().stream())
                .findFirst();
        if (violation.isPresent()) {
            return report(
                    FileSystemStatus.Phase.FAILED,
                    Reason.INVALID,
                    violation.get().sentence() + ".");
        }
        if (application != null && !application.hasOwnerReferenceFor(fileSystem)) {
            return application.getMetadata().getLabels().containsKey(FileSystemNames.LABEL)
                    ? waiting(null, "The service of a deleted file system with this name is still stopping.")
                    : failed(Reason.INVALID, "The project already has an application named '" + service() + "'.");
        }
        if (application == null && image instanceof ServiceImages.Failed(String message)) {
            return failed(Reason.IMAGE_PULL_FAILED, message);
        }
        if (replacesPassphrase()) {
            return failed(
                    Reason.INVALID,
                    "The Secret '" + FileSystemNames.keysSecret(name())
                            + "' has another passphrase than the one that encrypts the data. Remove that entry, and the"
                            + " zone writes the previous one back. If the new one is right, delete the Secret '"
                            + FileSystemNames.mountSecret(name()) + "'.");
        }
        FileSystemStep access = access();
        // Once the mount Secret exists, the service does not depend on the sources of its entries.
        if (secret == null
                || (access instanceof FileSystemStep.WriteMountSecret(Map<String, String> entries)
                        && !entries.equals(secret.entries()))) {
            return access;
        }
        if (image instanceof ServiceImages.Ready(String reference)) {
            return run(reference, secret);
        }
        return application == null
                ? waiting(null, "The zone is preparing the image of the metadata service.")
                : run(application.getSpec().containers().getFirst().image(), secret);
    }

    /** The mount Secret may have the last copy of the right passphrase. */
    private boolean replacesPassphrase() {
        String given = MountSecret.line(Absent.map(keys), FileSystemNames.PASSPHRASE);
        return !given.isEmpty()
                && provenPassphrase().filter(proven -> !proven.equals(given)).isPresent();
    }

    /** Returns the passphrase that has to be written back, because the owner's Secret no longer has one. */
    public Optional<String> lostPassphrase() {
        return provenPassphrase()
                .filter(_ -> MountSecret.line(Absent.map(keys), FileSystemNames.PASSPHRASE)
                        .isEmpty());
    }

    private Optional<String> provenPassphrase() {
        return Optional.ofNullable(secret)
                .filter(_ -> previous().hasBeenReady() && !fileSystem.getSpec().showsExistingObjects())
                .map(MountSecret::passphrase)
                .filter(passphrase -> !passphrase.isEmpty());
    }

    /** Running mounts would keep writing to the previous bucket. */
    private Optional<Violation> movedBucket() {
        return Optional.ofNullable(previous().bucket())
                .filter(used -> !used.equals(location()))
                .map(used -> new Violation(
                        "spec.bucket.url", location(), used + ", because the bucket of a file system cannot change"));
    }

    private FileSystemStep access() {
        FileSystemSpec spec = fileSystem.getSpec();
        FileSystemSpec.OwnBucket own = spec.bucket();
        boolean isNew = own == null && !spec.rebuild() && !previous().hasBeenReady();
        if (keys == null && isNew && (bucket instanceof ZoneBucket.Missing || bucket instanceof ZoneBucket.Leaving)) {
            return new FileSystemStep.GeneratePassphrase();
        }
        Map<String, String> given = Absent.map(keys);
        List<String> missing = MountSecret.requiredKeys(spec).stream()
                .filter(key -> MountSecret.line(given, key).isEmpty())
                .toList();
        if (!missing.isEmpty()) {
            return failed(
                    Reason.SECRET_MISSING,
                    "The Secret '" + FileSystemNames.keysSecret(name()) + "' must have " + String.join(", ", missing)
                            + ".");
        }
        if (own != null) {
            return new FileSystemStep.WriteMountSecret(MountSecret.ofOwnBucket(fileSystem, own, given));
        }
        return switch (bucket) {
            case ZoneBucket.Missing() ->
                isNew
                        ? new FileSystemStep.CreateBucket()
                        : failed(Reason.INVALID, "The bucket '" + service() + "' does not exist.");
            case ZoneBucket.Foreign() ->
                failed(Reason.INVALID, "The project already has a bucket named '" + service() + "'.");
            case ZoneBucket.Leaving() -> waiting(null, "An earlier bucket named '" + service() + "' is being deleted.");
            case ZoneBucket.NotReady(String message) ->
                waiting(null, ("The bucket '" + service() + "' is not ready. " + message).strip());
            case ZoneBucket.Ready ready ->
                new FileSystemStep.WriteMountSecret(MountSecret.ofZoneBucket(fileSystem, ready, given));
        };
    }

    private FileSystemStep run(String reference, MountSecret current) {
        ApplicationSpec wanted = ServiceBlueprint.of(fileSystem, reference, current.version());
        if (application == null) {
            return new FileSystemStep.Apply(wanted);
        }
        ApplicationSpec present = application.getSpec();
        ApplicationStatus observed = application.state();
        boolean isObserved =
                observed.observedGeneration().equals(application.getMetadata().getGeneration());
        boolean serves = isObserved && observed.phase() == Phase.SERVING;
        boolean isChecked = fileSystem.getSpec().showsExistingObjects()
                && Objects.equals(wanted.restartNonce(), present.restartNonce())
                && (serves || present.stopped());
        wanted = wanted.toBuilder().stopped(isChecked).build();
        if (!wanted.equals(present)) {
            return new FileSystemStep.Apply(wanted);
        }
        if (serves || isChecked) {
            return new FileSystemStep.Report(new FileSystemStatus(
                    FileSystemStatus.Phase.READY,
                    null,
                    null,
                    fileSystem.getMetadata().getGeneration(),
                    location()));
        }
        return isObserved ? obstacle(observed) : starting();
    }

    private FileSystemStep obstacle(ApplicationStatus observed) {
        Optional<Condition> refusal =
                observed.condition(ConditionTypes.ACCEPTED).filter(accepted -> !accepted.holds());
        if (refusal.isPresent()) {
            return failed(refusal.get().reason(), refusal.get().message());
        }
        return pods.stream()
                .filter(pod -> Objects.equals(
                        observed.revision(), pod.getMetadata().getLabels().get(Labels.REVISION)))
                .flatMap(FileSystemPlanner::rejections)
                .findFirst()
                .map(this::rejected)
                .or(() -> observed.condition(ConditionTypes.SERVING)
                        .filter(serving -> !serving.holds() && !STARTING.contains(serving.reason()))
                        .map(this::notServing))
                .orElseGet(this::starting);
    }

    private FileSystemStep notServing(Condition serving) {
        String cause = Absent.or(serving.message(), "").replaceFirst("^0 of 1 replicas are ready; ", "");
        return waiting(
                serving.reason(),
                (serving.reason().equals(Reason.VOLUME_NOT_MOUNTED)
                                ? "The metadata volume is not mounted yet: "
                                : "The metadata service is not running: ")
                        + cause);
    }

    /** The owner cannot correct the zone's own bucket, whose server may just be restarting. */
    private FileSystemStep rejected(ContainerStateTerminated exit) {
        String message = Absent.or(exit.getMessage(), "").strip();
        return fileSystem.getSpec().bucket() == null && exit.getExitCode() == ServicePod.EXIT_BUCKET_UNUSABLE
                ? waiting(null, message)
                : failed(Reason.BUCKET_REJECTED, message);
    }

    /** The node restarts a container that has exited, so its previous state counts too. */
    private static Stream<ContainerStateTerminated> rejections(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getContainerStatuses().stream())
                .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(exit -> exit != null && REJECTIONS.contains(Absent.or(exit.getExitCode(), 0)));
    }

    private FileSystemStep starting() {
        if (fileSystem.getSpec().showsExistingObjects()) {
            return waiting(null, "The bucket is being checked.");
        }
        boolean isRunning = pods.stream()
                .anyMatch(pod -> !pod.isMarkedForDeletion()
                        && pod.getStatus() != null
                        && "Running".equals(pod.getStatus().getPhase()));
        return waiting(
                null,
                isRunning
                        ? "The metadata service is starting its database."
                        : "The metadata service is waiting for its node to mount the metadata volume and pull the image.");
    }

    private FileSystemStep waiting(@Nullable String reason, @Nullable String message) {
        return report(
                previous().hasBeenReady() ? FileSystemStatus.Phase.UNAVAILABLE : FileSystemStatus.Phase.PENDING,
                reason,
                message);
    }

    private FileSystemStep failed(String reason, @Nullable String message) {
        return report(FileSystemStatus.Phase.FAILED, reason, message);
    }

    private FileSystemStep report(FileSystemStatus.Phase phase, @Nullable String reason, @Nullable String message) {
        return new FileSystemStep.Report(new FileSystemStatus(
                phase,
                reason,
                message,
                fileSystem.getMetadata().getGeneration(),
                previous().bucket()));
    }

    private String location() {
        FileSystemSpec.OwnBucket own = fileSystem.getSpec().bucket();
        return own == null ? "bucket/" + service() : own.url();
    }

    private FileSystemStatus previous() {
        return Absent.or(fileSystem.getStatus(), FileSystemStatus.NEW);
    }

    private String name() {
        return fileSystem.getMetadata().getName();
    }

    private String service() {
        return FileSystemNames.service(name());
    }

    @Override
    public String toString() {
        return "FileSystemPlanner[" + name() + "]";
    }
}
