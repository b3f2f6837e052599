// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.List;
import net.statemesh.api.ZoneSettings;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a route snapshot or a journal entry.
 *
 * @param removed the keys of deleted applications
 */
public record SavedRoutes(@Nullable ZoneSettings zone, List<ApplicationRoutes> applications, List<String> removed) {
    public SavedRoutes {
        applications = List.copyOf(applications);
        removed = removed == null ? List.of() : List.copyOf(removed);
    }
}
