// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.upstream;

import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;

/** The versions of Kubernetes and etcd on a control machine, and the rules for changing them. */
public record ControlVersions(Version kubernetes, Version etcd) {
    /** The executables of a control machine. StateMesh's master places all pods, so there is no kube-scheduler. */
    public static final List<String> PROGRAMS =
            List.of("etcd", "etcdctl", "etcdutl", "kube-apiserver", "kube-controller-manager");

    private static final Version OLDEST_KUBERNETES = new Version(1, 34, 0);
    private static final Version NEWEST_KUBERNETES = new Version(1, 34, 0);

    /** Consistent reads from the API server's watch cache need this release. */
    private static final Version OLDEST_ETCD = new Version(3, 5, 13);

    private static final Version NEWEST_ETCD = new Version(3, 5, 0);

    /** Runs the executables in a folder with {@code --version}. */
    public static ControlVersions in(Path folder) {
        Version apiServer = Version.of(folder.resolve("kube-apiserver"));
        Version controllers = Version.of(folder.resolve("kube-controller-manager"));
        if (!apiServer.equals(controllers)) {
            throw refused(
                    "kube-apiserver has version " + apiServer + ", but kube-controller-manager has " + controllers
                            + ".",
                    "the same version of both");
        }
        return new ControlVersions(apiServer, Version.of(folder.resolve("etcd")));
    }

    public void requireSupported() {
        requireBetween("Kubernetes", kubernetes, OLDEST_KUBERNETES, NEWEST_KUBERNETES);
        requireBetween("etcd", etcd, OLDEST_ETCD, NEWEST_ETCD);
    }

    /** Throws for an older or skipped minor version, which upstream does not support. Patch levels are not compared. */
    public void requireSuccessorOf(ControlVersions earlier) {
        requireStep("Kubernetes", earlier.kubernetes, kubernetes);
        requireStep("etcd", earlier.etcd, etcd);
    }

    private static void requireBetween(String name, Version version, Version oldest, Version newest) {
        if (version.compareTo(oldest) < 0 || version.withoutPatch().compareTo(newest) > 0) {
            throw refused(
                    name + " " + version + " is not supported.",
                    oldest + " to " + newest.major() + "." + newest.minor() + ".x");
        }
    }

    private static void requireStep(String name, Version from, Version to) {
        if (to.major() != from.major() || to.minor() < from.minor() || to.minor() > from.minor() + 1) {
            throw refused(
                    name + " " + to + " cannot follow the zone's version " + from + ".",
                    "the same or the next minor version");
        }
    }

    private static StateMeshException refused(String sentence, String accepted) {
        return new StateMeshException(
                ClusterErrors.UNSUPPORTED_VERSION,
                sentence,
                List.of("accepted: " + accepted),
                List.of("pass a folder with an accepted version: --binaries DIR"));
    }

    @Override
    public String toString() {
        return "Kubernetes " + kubernetes + ", etcd " + etcd;
    }
}
