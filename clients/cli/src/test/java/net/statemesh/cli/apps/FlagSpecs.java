// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Optional;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.deploy.SpecChange;

/** Computes the spec that the flags of {@code deploy} ask for. */
final class FlagSpecs {
    private FlagSpecs() {}

    static ApplicationSpec apply(String name, Optional<ApplicationSpec> before, String image, DeployFlags flags) {
        return SpecChange.apply(name, before, image, flags.settings().build(), Optional.empty(), _ -> "secret");
    }

    /** The same for sources with this Procfile release line. */
    static ApplicationSpec built(
            Optional<ApplicationSpec> before, DeployFlags flags, String releaseCommand, boolean needsPort) {
        BuiltImage.Detected detected =
                new BuiltImage.Detected(JsonNodeFactory.instance.objectNode(), 0, releaseCommand, needsPort);
        return SpecChange.apply("a", before, "a:1", flags.settings().build(), Optional.of(detected), _ -> "secret");
    }
}
