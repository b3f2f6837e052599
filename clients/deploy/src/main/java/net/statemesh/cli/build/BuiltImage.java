// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of a build.
 *
 * @param image the name by which nodes pull it
 * @param exposedPorts the TCP ports that it declares with {@code EXPOSE}, if the user's Dockerfile built it
 * @param volumes the paths that it declares with {@code VOLUME}
 * @param detected null if the sources were not read, as in the preview of a build in the zone
 */
public record BuiltImage(
        String image,
        List<Integer> exposedPorts,
        List<String> volumes,
        @Nullable Detected detected) {
    public BuiltImage {
        Objects.requireNonNull(image);
        exposedPorts = List.copyOf(exposedPorts);
        volumes = List.copyOf(volumes);
    }

    /** The commit that was built, or empty if the sources did not come from Git. */
    public String commit() {
        return detected == null ? "" : detected.plan.path("commit").asText();
    }

    /** Adds a commit to the plan, whose unknown fields older clients accept. An empty one changes nothing. */
    public BuiltImage withCommit(String commit) {
        if (detected == null || commit.isEmpty()) {
            return this;
        }
        ObjectNode plan = detected.plan.deepCopy().put("commit", commit);
        return new BuiltImage(
                image,
                exposedPorts,
                volumes,
                new Detected(plan, detected.port, detected.releaseCommand, detected.needsPort));
    }

    /**
     * What the sources say about the application.
     *
     * @param plan the field {@code build} of the JSON output
     * @param port where the application listens; 0 for a Dockerfile, and for a worker without a port
     * @param releaseCommand the release line of the Procfile, or empty
     * @param needsPort whether it is built by a Dockerfile that does not set PORT
     */
    public record Detected(ObjectNode plan, int port, String releaseCommand, boolean needsPort) {
        public Detected {
            Objects.requireNonNull(plan);
            Objects.requireNonNull(releaseCommand);
        }
    }
}
