// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import org.jspecify.annotations.Nullable;

/**
 * The Application that a service becomes. For a service that runs once, it has no replicas and only defines the run.
 *
 * @param name its name in the zone
 * @param spec until its {@code build} is done, has the image {@link #UNBUILT}, or the base image of a layer
 * @param needs the workloads that must serve, or have completed, before it is written
 */
public record Workload(
        String name,
        Place place,
        ApplicationSpec spec,
        @Nullable Build build,
        Life life,
        List<String> needs,
        Reach reach) {
    public static final String UNBUILT = "to-be-built";

    /** What it means when the service exits. */
    public enum Life {
        /** The service has completed. */
        ONCE,
        /** The exit is a failure. The zone restarts the service, although the file does not ask for that. */
        LASTING,
        /** The file asks for restarts, so a deploy tolerates a few. Many services exit until their database is up. */
        RESTARTING
    }

    /**
     * How other services find the workload.
     *
     * @param fixedAddress whether its names resolve to one Service address with the declared ports, instead of to
     *     the replicas
     * @param renewedWith the dependencies whose changes also replace its replicas
     */
    public record Reach(List<String> names, boolean fixedAddress, List<String> renewedWith) {}

    Workload withImage(String image) {
        return withSpec(spec.toBuilder()
                .containers(List.of(spec.containers().getFirst().withImage(image)))
                .build());
    }

    Workload withSpec(ApplicationSpec changed) {
        return new Workload(name, place, changed, build, life, needs, reach);
    }
}
