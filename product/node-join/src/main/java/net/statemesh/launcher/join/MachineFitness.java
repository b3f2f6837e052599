// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.preflight.Ports;
import net.statemesh.node.preflight.Check;
import net.statemesh.node.preflight.Check.Verdict;

/** Whether this machine can join. It only looks. */
final class MachineFitness {
    private static final int KUBELET_PORT = 10_250;
    /** Leaving clears a kubelet's folders, so they must not be those of another cluster, even one that is stopped. */
    private static final List<String> OTHER_CLUSTERS = List.of(
            "/etc/kubernetes/kubelet.conf",
            "/var/lib/kubelet/kubeconfig",
            "/var/lib/rancher/k3s/agent/kubelet.kubeconfig",
            "/var/lib/rancher/rke2/agent/kubelet.kubeconfig");

    private MachineFitness() {}

    /** Fails with all that is missing, at once. */
    static void require(List<Check> checks) {
        List<Check> missing = checks.stream()
                .filter(check -> check.verdict() == Verdict.MISSING)
                .toList();
        if (!missing.isEmpty()) {
            throw new StateMeshException(
                    JoinErrors.MACHINE_LACKS,
                    "this machine cannot be a node yet; nothing was changed.",
                    missing.stream().map(MachineFitness::spoken).toList(),
                    missing.stream().map(Check::next).toList());
        }
    }

    static String spoken(Check check) {
        return check.name() + ": " + check.found() + " (wanted: " + check.wanted() + ")";
    }

    static Optional<Check> ownPackage() {
        return Files.exists(Places.STOP_NODE)
                ? Optional.empty()
                : Optional.of(missing(
                        "package statemesh",
                        "not installed",
                        "installed",
                        "./build deb, then apt install the file that it prints"));
    }

    static Optional<Check> otherKubelet() {
        Optional<String> sign = OTHER_CLUSTERS.stream()
                .filter(file -> Files.exists(Path.of(file)))
                .findFirst();
        if (sign.isPresent()) {
            return Optional.of(
                    missing("another cluster", sign.get(), "none", "remove the machine from that cluster first"));
        }
        return Ports.isFree(KUBELET_PORT)
                ? Optional.empty()
                : Optional.of(missing(
                        "port " + KUBELET_PORT,
                        "taken",
                        "free",
                        "if the kubelet's own package has started it: systemctl disable --now kubelet"));
    }

    static Check missing(String name, String found, String wanted, String next) {
        return new Check(name, found, wanted, Verdict.MISSING, next);
    }
}
