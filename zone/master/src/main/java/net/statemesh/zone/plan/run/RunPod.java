// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.run;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.ContainerOverrides;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.ImagePins;
import net.statemesh.api.application.Release;
import net.statemesh.api.run.Run;
import net.statemesh.api.run.RunSpec;
import net.statemesh.api.validation.ApplicationValidation;
import net.statemesh.api.validation.HostOwners;
import net.statemesh.api.validation.Violation;
import net.statemesh.zone.plan.application.PodBlueprint;
import org.jspecify.annotations.Nullable;

/** The pod of a run, or why it cannot have one. */
public sealed interface RunPod {
    /**
     * A readiness gate that is never set: the pod carries its application's label for network policies, but must
     * receive no requests.
     */
    String NEVER_READY = ApiGroup.GROUP + "/serves";

    record Possible(Pod pod) implements RunPod {}

    record Impossible(String why) implements RunPod {}

    /**
     * Builds the pod from the current run and application.
     *
     * @param application the run's application, if it exists
     * @param releases that application's releases
     */
    static RunPod of(Run run, @Nullable Application application, List<Release> releases, ZoneSettings zone) {
        RunSpec spec = run.getSpec();
        if (spec.application() == null) {
            if (spec.image() == null) {
                return new Impossible("it names neither an image nor an application");
            }
            ObjectMeta name = ObjectMetadata.named(run.getMetadata().getNamespace(), "run");
            return of(
                    run,
                    name,
                    "",
                    ApplicationSpec.of(ContainerSpec.of("run", spec.image())).build(),
                    zone);
        }
        ApplicationStatus status = application == null ? null : application.getStatus();
        if (application == null || status == null || status.id() == null || status.release() == null) {
            return new Impossible("there is no application '" + spec.application() + "' with a release");
        }
        String id = status.id();
        Long number = Objects.requireNonNullElse(
                spec.release(),
                Objects.requireNonNullElse(
                        status.release().fallback(), status.release().number()));
        return releases.stream()
                .filter(release -> release.getSpec().number().equals(number))
                .findFirst()
                .map(release -> release.getSpec().template())
                .map(template -> ImagePins.applied(template, ImagePins.of(template, releases)))
                .map(template -> startsSecondServer(spec, template, application)
                        ? new Impossible("it has no command, so it would start a second copy of '" + spec.application()
                                + "' on the volume that its replica uses; give it a command")
                        : of(run, application.getMetadata(), id, template, zone))
                .orElseGet(() -> new Impossible("'" + spec.application() + "' has no release " + number));
    }

    /** Databases guard their files with process IDs, which mean nothing in another container. */
    private static boolean startsSecondServer(RunSpec run, ApplicationSpec template, Application application) {
        return run.command().isEmpty() && !template.volumes().isEmpty() && application.wantedReplicas() > 0;
    }

    private static RunPod of(Run run, ObjectMeta owner, String id, ApplicationSpec template, ZoneSettings zone) {
        Application alike = new Application();
        alike.setMetadata(owner);
        alike.setSpec(once(run.getSpec(), template));
        List<Violation> violations =
                ApplicationValidation.check(owner.getName(), alike.getSpec(), zone, HostOwners.UNKNOWN);
        if (!violations.isEmpty()) {
            return new Impossible(violations.stream()
                    .map(violation -> violation.sentence().replace("spec.containers[0].", "spec."))
                    .collect(Collectors.joining("; ")));
        }
        return new Possible(new PodBuilder()
                .withMetadata(metadata(run, template))
                .editMetadata()
                .addToAnnotations(ContainerOverrides.annotations(alike.getSpec()))
                .endMetadata()
                .withSpec(PodBlueprint.podSpec(alike, id, zone))
                .editSpec()
                .withRestartPolicy("Never")
                // The node enforces the timeout, even while the master is unavailable.
                .withActiveDeadlineSeconds(run.getSpec().timeoutSeconds().longValue())
                .addNewReadinessGate(NEVER_READY)
                .endSpec()
                .build());
    }

    /** The first container with all its mounts, but without ports and probes. */
    private static ApplicationSpec once(RunSpec run, ApplicationSpec template) {
        ContainerSpec first = template.containers().getFirst();
        Map<String, EnvVariable> variables = new LinkedHashMap<>();
        Stream.concat(first.env().stream(), run.env().stream())
                .forEach(variable -> variables.put(variable.name(), variable));
        ContainerSpec container = (run.command().isEmpty() ? first : first.withCommand(run.command(), List.of()))
                .withImage(Objects.requireNonNullElse(run.image(), first.image()))
                .withEnv(List.copyOf(variables.values()))
                .withResources(run.resources() == null ? first.resources() : run.resources())
                .withPorts(List.of())
                .withProbes(null, null, null);
        return ApplicationSpec.of(container)
                .imagePullSecrets(Stream.concat(template.imagePullSecrets().stream(), run.imagePullSecrets().stream())
                        .distinct()
                        .toList())
                .terminationGracePeriodSeconds(template.terminationGracePeriodSeconds())
                .requirements(template.requirements())
                .volumes(template.volumes())
                .files(template.files())
                .secrets(template.secrets())
                .scratch(template.scratch())
                .shared(template.shared())
                .build();
    }

    private static ObjectMeta metadata(Run run, ApplicationSpec template) {
        ObjectMeta own = run.getMetadata();
        ObjectMetaBuilder metadata = new ObjectMetaBuilder()
                .withNamespace(own.getNamespace())
                .withName(own.getName())
                .addToLabels(Labels.PROJECT, own.getNamespace())
                .addToLabels(Labels.PRIORITY, template.priority().label())
                .addToLabels(Run.LABEL, own.getUid())
                .addToOwnerReferences(ObjectMetadata.controllerReference(run));
        String application = run.getSpec().application();
        return (application == null ? metadata : metadata.addToLabels(Labels.APPLICATION, application)).build();
    }
}
