// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.application.Task;
import org.jspecify.annotations.Nullable;

/**
 * A change to an application's spec. It also runs for a plan and again after a conflict, so it must not write anything.
 * The spec is validated after all edits.
 */
@FunctionalInterface
public interface SpecEdit {
    ApplicationSpec apply(ApplicationSpec spec, SecretStore secrets);

    /** Names the Secrets that the deploy will create once everything is validated. */
    @FunctionalInterface
    interface SecretStore {
        /** Returns the name of a Secret with exactly these entries. */
        String place(Map<String, byte[]> entries);

        default EnvVariable.SecretKey place(byte[] content) {
            return new EnvVariable.SecretKey(place(Map.of("value", content)), "value");
        }
    }

    /** Sets variables of the first container, in place of those with the same names. */
    static SpecEdit variables(List<EnvVariable> variables) {
        return (spec, _) -> SpecChange.withVariables(spec, variables);
    }

    /** Changes the first container. */
    static SpecEdit container(UnaryOperator<ContainerSpec> change) {
        return (spec, _) -> {
            List<ContainerSpec> containers = new ArrayList<>(spec.containers());
            containers.set(0, change.apply(containers.getFirst()));
            return spec.toBuilder().containers(containers).build();
        };
    }

    /** Sets the line that the image's {@code sh} runs before each release. A blank line removes it, and null keeps it. */
    static SpecEdit releaseCommand(@Nullable String line) {
        return (spec, _) -> line == null
                ? spec
                : spec.toBuilder()
                        .releaseCommand(
                                line.isBlank()
                                        ? null
                                        : new Task(
                                                List.of("sh", "-c", SpecChange.asTyped(line)),
                                                Task.DEFAULT_TIMEOUT_SECONDS))
                        .build();
    }

    /** Mounts volumes, in place of those at the same paths. */
    static SpecEdit volumes(List<Mounts.Volume> volumes) {
        return (spec, _) -> {
            Map<String, Mounts.Volume> byPath = new LinkedHashMap<>();
            Stream.concat(spec.volumes().stream(), volumes.stream()).forEach(each -> byPath.put(each.path(), each));
            return spec.toBuilder().volumes(List.copyOf(byPath.values())).build();
        };
    }
}
