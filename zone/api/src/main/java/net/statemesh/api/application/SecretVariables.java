// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import java.util.Optional;

/** Keeps the value of a variable that has become a secret out of earlier specs. */
public final class SecretVariables {
    private SecretVariables() {}

    /**
     * Returns the earlier spec with the later one's Secret in place of each such value. A container that the later spec
     * lacks may have been renamed, so any container's secret counts for it.
     */
    public static ApplicationSpec concealed(ApplicationSpec earlier, ApplicationSpec later) {
        return earlier.mapContainers(container -> container.withEnv(container.env().stream()
                .map(variable -> variable.secret() != null
                        ? variable
                        : secret(later, container.name(), variable.name()).orElse(variable))
                .toList()));
    }

    /** Returns the variable of the spec, if it comes from a Secret. */
    public static Optional<EnvVariable> secret(ApplicationSpec spec, String container, String variable) {
        boolean isKnown = spec.allContainers().anyMatch(each -> each.name().equals(container));
        return spec.allContainers()
                .filter(each -> !isKnown || each.name().equals(container))
                .flatMap(each -> each.env().stream())
                .filter(each -> each.name().equals(variable) && each.secret() != null)
                .findFirst();
    }
}
