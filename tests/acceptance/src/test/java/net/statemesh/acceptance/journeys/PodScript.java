// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.Shell;

/**
 * Runs a script in a pod with kubectl. Kubernetes can discard the output and the exit code of a command that ends while a ping is in flight,
 * and report success (kubernetes/kubernetes#60140). The command therefore prints its whole result, and ends only when the client has read it.
 */
final class PodScript {
    private static final String REMOTE = """
            { errors=$(busybox sh -ec "$0" 2>&1 >&3 3>&- </dev/null); } 3>&1
            printf '\\036%s\\036%s\\035' $? "$errors"
            read -r _
            """;

    private static final String CLIENT = """
            pipe=$(mktemp -u); mkfifo "$pipe"; exec 3<>"$pipe"; rm "$pipe"
            kubectl exec -i "$0" -- busybox sh -c "$@" <&3 | { IFS= read -r -d $'\\035' result && printf %s "$result" && echo >&3; }
            """;

    private PodScript() {}

    static Shell.Result run(Actor actor, String pod, String script) {
        Shell.Result session = actor.run("bash", "-c", CLIENT, pod, REMOTE, script);
        if (session.exitCode() != 0) {
            return session;
        }
        String[] parts = session.out().split("\036", 3);
        return new Shell.Result(Integer.parseInt(parts[1]), parts[0], parts[2]);
    }
}
