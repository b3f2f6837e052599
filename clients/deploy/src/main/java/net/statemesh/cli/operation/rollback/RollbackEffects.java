// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.rollback;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.Schedule;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.operation.OperationPlan;

/** Says what a rollback returns and what it keeps. It never quotes the value of a variable, which can be a secret. */
record RollbackEffects(ApplicationSpec current, ApplicationSpec next) {
    /** The fields that have sentences of their own. */
    private static final Set<String> DESCRIBED = Set.of("containers", "name", "image", "env");

    void describe(long release, OperationPlan.Builder plan) {
        plan.changes(
                current.equals(next)
                        ? "Nothing changes, because the code and the settings are those of release " + release + "."
                        : "A new release gets the code and the settings of release " + release + ".");
        if (!image(current).equals(image(next))) {
            plan.changes("The image " + image(next) + " replaces " + image(current) + ".");
        }
        List<String> variables = names(next).toList();
        list("These variables return to their earlier values", changedVariables())
                .forEach(plan::changes);
        list("These variables are removed", names(current).filter(name -> !variables.contains(name)))
                .forEach(plan::changes);
        list("These settings return to their earlier values", changedSettings()).forEach(plan::changes);

        if (current.stopped()) {
            plan.stays("The application stays stopped, and serves nothing until you start it.");
        }
        plan.stays("The number of replicas stays, and so do passwords and other guards.");
        list("These scheduled jobs stay", current.schedules().stream().map(Schedule::name))
                .forEach(plan::stays);
        list("The data in these folders stays as it is now", storedFolders()).forEach(plan::stays);
    }

    private Stream<String> changedVariables() {
        List<EnvVariable> present = variables(current).toList();
        return variables(next).filter(variable -> !present.contains(variable)).map(EnvVariable::name);
    }

    private Stream<String> changedSettings() {
        Function<ApplicationSpec, JsonNode> whole = Statuses::tree;
        return Stream.of(whole, whole.andThen(spec -> spec.at("/containers/0")))
                .flatMap(part -> differing(part.apply(current), part.apply(next)))
                .filter(field -> !DESCRIBED.contains(field))
                .map(field -> field.replaceAll("(?=[A-Z])", " ").toLowerCase(Locale.ROOT));
    }

    private static Stream<String> differing(JsonNode one, JsonNode other) {
        return Stream.concat(one.propertyStream(), other.propertyStream())
                .map(Map.Entry::getKey)
                .filter(field -> !one.path(field).equals(other.path(field)));
    }

    private Stream<String> storedFolders() {
        return Stream.concat(
                current.volumes().stream().map(Mounts.Volume::path),
                current.shared().stream().map(Mounts.Shared::path));
    }

    private static String image(ApplicationSpec spec) {
        return spec.containers().getFirst().image();
    }

    private static Stream<EnvVariable> variables(ApplicationSpec spec) {
        return spec.containers().stream().map(ContainerSpec::env).flatMap(List::stream);
    }

    private static Stream<String> names(ApplicationSpec spec) {
        return variables(spec).map(EnvVariable::name);
    }

    /** One sentence, or none if there are no items. */
    private static Stream<String> list(String introduction, Stream<String> items) {
        List<String> sorted = items.distinct().sorted().toList();
        return sorted.isEmpty() ? Stream.empty() : Stream.of(introduction + ": " + String.join(", ", sorted) + ".");
    }
}
