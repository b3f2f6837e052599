// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.supervisor;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One process that the supervisor keeps running.
 *
 * @param membershipFiles cgroup.procs of the control groups it belongs to
 * @param needs where something must listen before this is started: the path of a Unix socket, or host:port
 * @param version of its program and configuration: a process that was started with another one is restarted
 * @param startsAfter addresses as in {@code needs}, but only the first start waits for them, and for a minute at most
 * @param sharedProcess the name of the process in which it runs as a thread, or null if it has its own. The command of such a component
 *     consists of the words after {@code run}.
 */
public record ComponentSpec(
        String name,
        List<String> command,
        Map<String, String> environment,
        List<String> membershipFiles,
        List<String> needs,
        String version,
        List<String> startsAfter,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String sharedProcess) {
    private static final Duration STARTS_AFTER_LIMIT = Duration.ofMinutes(1);

    /** Marks every process of a zone in its environment with the zone's folder, so that it is found even without any record. */
    public static final String ZONE_VARIABLE = "STATEMESH_ZONE_FOLDER";

    public ComponentSpec {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
        membershipFiles = List.copyOf(membershipFiles);
        needs = List.copyOf(needs);
        startsAfter = startsAfter == null ? List.of() : List.copyOf(startsAfter); // earlier versions wrote none
    }

    public ComponentSpec(
            String name,
            List<String> command,
            Map<String, String> environment,
            List<String> membershipFiles,
            List<String> needs,
            String version) {
        this(name, command, environment, membershipFiles, needs, version, List.of());
    }

    public ComponentSpec(
            String name,
            List<String> command,
            Map<String, String> environment,
            List<String> membershipFiles,
            List<String> needs,
            String version,
            List<String> startsAfter) {
        this(name, command, environment, membershipFiles, needs, version, startsAfter, null);
    }

    public ComponentSpec startingAfter(List<String> addresses) {
        return new ComponentSpec(name, command, environment, membershipFiles, needs, version, addresses, sharedProcess);
    }

    public ComponentSpec sharing(String process) {
        return new ComponentSpec(name, command, environment, membershipFiles, needs, version, startsAfter, process);
    }

    /** Returns whether the addresses that it waits for accept connections. */
    public boolean canStart(boolean hasRunBefore, Duration waited) {
        return needs.stream().allMatch(Listening::at)
                && (hasRunBefore
                        || waited.abs().compareTo(STARTS_AFTER_LIMIT) >= 0
                        || startsAfter.stream().allMatch(Listening::at));
    }
}
