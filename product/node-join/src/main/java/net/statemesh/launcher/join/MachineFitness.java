// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.preflight.Ports;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.process.Command;
import net.statemesh.node.preflight.Check;
import net.statemesh.node.preflight.Check.Verdict;
import net.statemesh.node.preflight.Preflight;

/** Whether this machine can join. It only looks. */
final class MachineFitness {
    /** Where systemd looks for the programs of units, whatever the operator's PATH is. */
    private static final String UNIT_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private static final int KUBELET_PORT = 10_250;
    /** Leaving clears a kubelet's folders, so they must not be those of another cluster, even one that is stopped. */
    private static final List<String> OTHER_CLUSTERS = List.of(
            "/etc/kubernetes/kubelet.conf",
            "/var/lib/kubelet/kubeconfig",
            "/var/lib/rancher/k3s/agent/kubelet.kubeconfig",
            "/var/lib/rancher/rke2/agent/kubelet.kubeconfig");

    private MachineFitness() {}

    static List<Check> checks(NodeAgent agent, String serverVersion) {
        // what can be missing there are the programs of StateMesh's own agent, which does not run here
        List<Check> checks = Preflight.run(Places.DATA).stream()
                .filter(check -> check.verdict() != Verdict.MISSING)
                .collect(Collectors.toCollection(ArrayList::new));
        if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
            checks.add(missing(
                    "systemd",
                    "not running",
                    "running",
                    "use a machine that starts with systemd, such as Debian 12 or Ubuntu 22.04"));
        }
        ownPackage().ifPresent(checks::add);
        checks.addAll(agent.checks(serverVersion));
        if (!Files.exists(Places.KUBERNETES)) {
            otherKubelet().ifPresent(checks::add);
        }
        return checks;
    }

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

    /** The first line of a program's answer to {@code --version}; empty where a unit would not find it. */
    static String version(String program) {
        return new RequiredPackage(program, List.of(program), List.of())
                .location(UNIT_PATH)
                .flatMap(file -> Command.attempt(List.of(file.toString(), "--version"))
                        .output()
                        .lines()
                        .findFirst())
                .orElse("");
    }

    static Check packages(RequiredPackage... needed) {
        String absent = Stream.of(needed)
                .filter(each -> !each.missing(UNIT_PATH).isEmpty())
                .map(RequiredPackage::name)
                .collect(Collectors.joining(" "));
        return absent.isEmpty()
                ? new Check("packages", "installed", "installed", Verdict.OK, "")
                : missing("packages", "not installed", absent, "apt install " + absent);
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
