// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import net.statemesh.cli.health.Check;
import org.jspecify.annotations.Nullable;

/**
 * What {@code status} says.
 *
 * @param ready whether it has no problems, which include the failing checks
 * @param memoryBytes of all its processes, customers' included; shared pages counted in proportion (PSS)
 * @param certificatesExpire ISO 8601 instant at which the first of its certificates ends
 * @param problems what is wrong, one sentence each
 * @param isolationWarnings one entry for each node that does not enforce network policies; the zone can be ready in spite of them
 */
public record ZoneStatus(
        String zone,
        boolean ready,
        String folder,
        String api,
        int httpsPort,
        int httpPort,
        long memoryBytes,
        String certificatesExpire,
        List<ComponentStatus> components,
        List<NodeStatus> nodes,
        List<String> problems,
        List<VolumeSummary> volumes,
        List<String> isolationWarnings,
        List<Check> checks) {

    /** A status without checks. */
    public ZoneStatus(
            String zone,
            boolean ready,
            String folder,
            String api,
            int httpsPort,
            int httpPort,
            long memoryBytes,
            String certificatesExpire,
            List<ComponentStatus> components,
            List<NodeStatus> nodes,
            List<String> problems,
            List<VolumeSummary> volumes,
            List<String> isolationWarnings) {
        this(
                zone,
                ready,
                folder,
                api,
                httpsPort,
                httpPort,
                memoryBytes,
                certificatesExpire,
                components,
                nodes,
                problems,
                volumes,
                isolationWarnings,
                List.of());
    }

    /** The status of a zone whose nodes all enforce network policies. */
    public ZoneStatus(
            String zone,
            boolean ready,
            String folder,
            String api,
            int httpsPort,
            int httpPort,
            long memoryBytes,
            String certificatesExpire,
            List<ComponentStatus> components,
            List<NodeStatus> nodes,
            List<String> problems,
            List<VolumeSummary> volumes) {
        this(
                zone,
                ready,
                folder,
                api,
                httpsPort,
                httpPort,
                memoryBytes,
                certificatesExpire,
                components,
                nodes,
                problems,
                volumes,
                List.of());
    }
    /** Of a zone without volumes. */
    public ZoneStatus(
            String zone,
            boolean ready,
            String folder,
            String api,
            int httpsPort,
            int httpPort,
            long memoryBytes,
            String certificatesExpire,
            List<ComponentStatus> components,
            List<NodeStatus> nodes,
            List<String> problems) {
        this(
                zone,
                ready,
                folder,
                api,
                httpsPort,
                httpPort,
                memoryBytes,
                certificatesExpire,
                components,
                nodes,
                problems,
                List.of());
    }

    public ZoneStatus {
        components = List.copyOf(components);
        nodes = List.copyOf(nodes);
        problems = List.copyOf(problems);
    }

    /** Returns the problems that no check describes. */
    public List<String> otherProblems() {
        List<String> described = checks.stream().map(Check::line).toList();
        return problems.stream().filter(problem -> !described.contains(problem)).toList();
    }

    /**
     * One process.
     *
     * @param state running, waiting (will be started again), off (its node has no power) or stopped
     * @param pid zero while it does not run
     * @param since ISO 8601 instant of its last start
     * @param cpuMillis processor time since its start
     * @param lastExit why it ended last time
     */
    public record ComponentStatus(
            String name,
            String state,
            long pid,
            String since,
            int restarts,
            long memoryBytes,
            long cpuMillis,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String lastExit) {}

    /**
     * One node.
     *
     * @param detail why it is not ready; empty when it is
     */
    public record NodeStatus(String name, boolean ready, String detail) {}
}
