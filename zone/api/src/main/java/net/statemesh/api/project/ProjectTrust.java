// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import java.util.Optional;
import net.statemesh.api.node.TrustTier;
import org.jspecify.annotations.Nullable;

/** Reads the lowest trust tier that a project accepts. */
public final class ProjectTrust {
    /** The field of the Project's spec. It is the only one that the project's owners can change. */
    public static final String FIELD = "minimumTrust";

    private ProjectTrust() {}

    /** A missing project, and a missing or invalid value, mean {@link TrustTier#VOUCHED}. */
    public static TrustTier of(@Nullable Project project) {
        return Optional.ofNullable(project)
                .map(Project::getSpec)
                .map(ProjectSpec::minimumTrust)
                .flatMap(TrustTier::parse)
                .orElse(TrustTier.VOUCHED);
    }
}
