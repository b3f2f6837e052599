// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.LostGuards;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.RolloutErrors;

/** Refuses a change of an application that has a {@link Loss} which the user has not asked for. */
record LossCheck(String application, Set<Loss> accepted) {
    /** @param after may cost a request, and is asked only if the application has something to lose */
    void require(ApplicationSpec before, Supplier<ApplicationSpec> after) {
        if (!accepted.contains(Loss.GUARD)
                && before.entrypoints().stream().anyMatch(entrypoint -> entrypoint.rules() != null)) {
            requireGuards(LostGuards.between(before.entrypoints(), after.get().entrypoints()));
        }
    }

    /** The lines for the plan of a change that was accepted. */
    static List<String> notes(ApplicationSpec before, ApplicationSpec after) {
        return LostGuards.between(before.entrypoints(), after.entrypoints()).stream()
                .map(path -> "  ! This change removes a guard of " + path + ", which then admits more clients.")
                .toList();
    }

    private void requireGuards(List<String> opened) {
        if (!opened.isEmpty()) {
            throw new StateMeshException(
                    RolloutErrors.LOSES_GUARD,
                    "'" + application + "' was not changed, because it would lose a guard.",
                    opened.stream()
                            .map(path -> path + " would no longer need its password, client certificate or allowed address")
                            .toList(),
                    List.of(
                            "to keep the guard, add its rule to the manifest",
                            "to remove it, deploy with --remove-guards"));
        }
    }
}
