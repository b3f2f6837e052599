// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.util.Optional;
import java.util.regex.Pattern;
import net.statemesh.node.preflight.Check;
import net.statemesh.node.preflight.Check.Verdict;

/** Whether a kubelet, or the one in k3s, fits an API server, by Kubernetes' "Version Skew Policy". Pure. */
final class AgentVersion {
    private static final Pattern VERSION = Pattern.compile("\\bv1\\.(\\d{1,3})\\.");
    /** Kubelets since 1.25 may be three versions behind, earlier ones two. */
    private static final int LONGER_SKEW_MINOR = 25;

    private AgentVersion() {}

    static Optional<Integer> minor(String text) {
        return VERSION.matcher(text).results().findFirst().map(found -> Integer.valueOf(found.group(1)));
    }

    /** {@code said} is the program's answer to {@code --version}; empty where there is no such program. */
    static Check check(String program, String said, String serverVersion, String source) {
        String next = "put " + program + " " + serverVersion + " into /usr/local/bin: " + source;
        if (minor(said).isEmpty()) {
            return new Check(program, said.isEmpty() ? "not installed" : said, serverVersion, Verdict.MISSING, next);
        }
        int own = minor(said).orElseThrow();
        int behind = minor(serverVersion).orElse(own) - own;
        return behind >= 0 && behind <= (own >= LONGER_SKEW_MINOR ? 3 : 2)
                ? new Check(program, said, serverVersion, Verdict.OK, "")
                : new Check(program, said, serverVersion, Verdict.BELOW_MINIMUM, next);
    }
}
