// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

record PackageJson(JsonNode root) {
    /** Returns a script, or an empty string. */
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

    /** Returns the dependency specifiers: versions, URLs and folders. */
    Stream<String> origins() {
        return Stream.of("dependencies", "devDependencies", "optionalDependencies", "resolutions", "overrides")
                .flatMap(list -> root.path(list).valueStream())
                .map(JsonNode::asText);
    }
}
