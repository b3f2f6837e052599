// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Reason;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Priority;
import net.statemesh.api.project.ProjectSpec;
import org.jspecify.annotations.Nullable;

/**
 * Validates the application constraints that span fields or objects. Clients call it for early errors, but the master
 * decides: the API server stores an invalid spec, and the master does not roll it out.
 */
public final class ApplicationValidation {
    private final Violations violations = new Violations();

    private ApplicationValidation() {}

    /**
     * Returns all violations that it finds. The master separately checks the priority, the quota, free UDP ports,
     * {@link KubeletValidation} and {@link PodAnnotations}.
     */
    public static List<Violation> check(String name, ApplicationSpec spec, ZoneSettings zone, HostOwners owners) {
        ApplicationValidation validation = new ApplicationValidation();
        validation.name(name);
        validation.containers(spec);
        new EntrypointValidation(validation.violations, spec, zone, owners).check();
        new PlacementValidation(validation.violations).check("spec.placement", spec.placement());
        ofReplicas(spec, spec.replicas()).ifPresent(validation.violations::add);
        new AutoscalingValidation(validation.violations).check(spec);
        new MountValidation(validation.violations).check(name, spec);
        new ScheduleValidation(validation.violations).check(spec.schedules());
        validation.violations.require(
                spec.canaryPercent() == null || spec.volumes().isEmpty(),
                "spec.canaryPercent",
                spec.canaryPercent(),
                "none for an application with a volume, which has one replica at a time");
        return validation.violations.list();
    }

    /** Returns a violation if the spec does not allow this many replicas. */
    public static Optional<Violation> ofReplicas(ApplicationSpec spec, int replicas) {
        return spec.volumes().isEmpty() || replicas <= 1
                ? Optional.empty()
                : Optional.of(
                        new Violation(
                                "spec.replicas",
                                Integer.toString(replicas),
                                "0 or 1, because one replica at a time can write a volume; it fails over by itself. For more, deploy an application with a volume of its own for each"));
    }

    /** Validates only {@code spec.autoscaling}. */
    public static List<Violation> ofAutoscaling(ApplicationSpec spec) {
        Violations violations = new Violations();
        new AutoscalingValidation(violations).check(spec);
        return violations.list();
    }

    /** Returns a violation if the priority exceeds the project's maximum. A null project allows any. */
    public static Optional<Violation> abovePriority(ApplicationSpec spec, @Nullable ProjectSpec project) {
        if (project == null
                || spec.priority().value() <= project.highestPriority().value()) {
            return Optional.empty();
        }
        String accepted = Stream.of(Priority.values())
                .filter(priority ->
                        priority.value() <= project.highestPriority().value())
                .map(Priority::label)
                .collect(Collectors.joining(" or "));
        return Optional.of(new Violation(
                "spec.priority",
                spec.priority().label(),
                accepted + ", until an administrator raises the highest priority of the project",
                Reason.PRIORITY_NOT_ALLOWED));
    }

    private void name(String name) {
        violations.require(
                Hostnames.isDnsLabel(name) && name.length() <= Hostnames.MAX_APPLICATION_NAME_LENGTH,
                "metadata.name",
                name,
                "a DNS label (a-z, 0-9 and -) of at most " + Hostnames.MAX_APPLICATION_NAME_LENGTH
                        + " characters, so that the generated host fits");
    }

    private void containers(ApplicationSpec spec) {
        violations.require(!spec.containers().isEmpty(), "spec.containers", "", "a list of at least one container");
        Violations.Unique names = violations.new Unique("a name that no other container of the application has");
        Violations.Unique ports = violations.new Unique("a port and protocol that no other container declares");
        Violations.Unique portNames = violations.new Unique("a port name that is used once");
        ContainerValidation container = new ContainerValidation(violations, names, ports, portNames);
        for (int i = 0; i < spec.containers().size(); i++) {
            container.check("spec.containers[" + i + "]", spec.containers().get(i));
        }
        for (int i = 0; i < spec.initContainers().size(); i++) {
            container.checkInit(
                    "spec.initContainers[" + i + "]", spec.initContainers().get(i));
        }
    }
}
