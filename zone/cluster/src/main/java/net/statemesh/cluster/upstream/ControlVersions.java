// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.upstream;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;

/** The versions of Kubernetes and etcd on a control machine, and the rules for changing them. */
public record ControlVersions(Version kubernetes, Version etcd) {
    /** The executables of a control machine. StateMesh's master places all pods, so there is no kube-scheduler. */
    public static final List<String> PROGRAMS =
            List.of("etcd", "etcdctl", "etcdutl", "kube-apiserver", "kube-controller-manager");

    private static final Version OLDEST_KUBERNETES = new Version(1, 34, 0);
    private static final Version NEWEST_KUBERNETES = new Version(1, 36, 0);

    /** Consistent reads from the API server's watch cache need this release. */
    private static final Version OLDEST_ETCD = new Version(3, 5, 13);

    private static final Version NEWEST_ETCD = new Version(3, 6, 0);

    /** With the data of an earlier release, etcd 3.6 can revive removed members and lose its quorum. */
    private static final Version ETCD_BEFORE_3_6 = new Version(3, 5, 26);

    private static final Set<String> TESTED = Set.of("Kubernetes 1.34", "etcd 3.5");

    /** The last day of upstream's support, where it is known. */
    private static final Map<String, LocalDate> END_OF_LIFE = Map.of(
            "Kubernetes 1.34", LocalDate.of(2026, 10, 27),
            "Kubernetes 1.35", LocalDate.of(2027, 2, 28),
            "Kubernetes 1.36", LocalDate.of(2027, 6, 28),
            "etcd 3.5", LocalDate.of(2027, 7, 31));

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

    /** Throws for a step that upstream does not support, such as an older or skipped minor version. */
    public void requireSuccessorOf(ControlVersions earlier) {
        requireStep("Kubernetes", earlier.kubernetes, kubernetes);
        requireStep("etcd", earlier.etcd, etcd);
        if (etcd.minor() > earlier.etcd.minor() && earlier.etcd.compareTo(ETCD_BEFORE_3_6) < 0) {
            throw refused(
                    "etcd " + etcd + " cannot follow the zone's version " + earlier.etcd + ".",
                    "etcd 3.5, until all control machines run " + ETCD_BEFORE_3_6 + " or later");
        }
    }

    /** Returns a sentence for each version that gets no more security fixes. */
    public List<String> pastEndOfLife(Instant now) {
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        return minorVersions()
                .filter(name -> today.isAfter(END_OF_LIFE.getOrDefault(name, LocalDate.MAX)))
                .map(name -> name + " reached its end of life on " + END_OF_LIFE.get(name) + ".")
                .toList();
    }

    /** Also names the versions that are accepted but untested. */
    public List<String> warnings(Instant now) {
        return Stream.concat(
                        pastEndOfLife(now).stream(),
                        minorVersions()
                                .filter(name -> !TESTED.contains(name))
                                .map(name -> "StateMesh has not been tested with " + name + "."))
                .toList();
    }

    private Stream<String> minorVersions() {
        return Stream.of(
                "Kubernetes " + kubernetes.major() + "." + kubernetes.minor(),
                "etcd " + etcd.major() + "." + etcd.minor());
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
