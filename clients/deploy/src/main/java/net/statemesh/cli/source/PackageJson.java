// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/** What a package.json says. */
record PackageJson(JsonNode root) {
    /** Empty where there is none. */
    String script(String name) {
        return root.path("scripts").path(name).asText("").strip();
    }

    boolean hasScript(String name) {
        return !script(name).isEmpty();
    }

    boolean uses(String dependency) {
        return root.path("dependencies").has(dependency)
                || root.path("devDependencies").has(dependency);
    }

    /** Where its dependencies come from: versions, addresses, folders. */
    Stream<String> origins() {
        return Stream.of("dependencies", "devDependencies", "optionalDependencies", "resolutions", "overrides")
                .flatMap(list -> root.path(list).valueStream())
                .map(JsonNode::asText);
    }
}
