// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import org.jspecify.annotations.Nullable;

/**
 * What a service becomes: an Application. One that runs once has no replicas, and is there for its run.
 *
 * @param name in the zone
 * @param spec with {@link #UNBUILT} as its image until a {@code build} is done
 * @param needs workloads that have to serve, or to have completed, before it is written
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

    /** What its end means. */
    public enum Life {
        /** It is done. */
        ONCE,
        /** It has failed; it is started again all the same. */
        LASTING,
        /** The file says that it is to be started again, which many services rely on until their database is there. */
        RESTARTING
    }

    /**
     * How others find it.
     *
     * @param fixedAddress its names lead to one address with the declared ports, and not to the replicas themselves
     * @param renewedWith needs whose change replaces its replicas, too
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
