// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.upstream;

import java.net.URI;
import java.util.List;

/** The upstream releases for linux/amd64 that this version of StateMesh downloads. */
public final class PinnedReleases {
    private static final String KUBERNETES = "https://dl.k8s.io/release/v1.34.10/bin/linux/amd64/";
    private static final String ETCD =
            "https://github.com/etcd-io/etcd/releases/download/v3.5.33/etcd-v3.5.33-linux-amd64.tar.gz";
    private static final String RUNC = "https://github.com/opencontainers/runc/releases/download/v1.4.3/runc.amd64";
    private static final String CONTAINERD =
            "https://github.com/containerd/containerd/releases/download/v2.3.4/containerd-2.3.4-linux-amd64.tar.gz";

    /**
     * Kubernetes publishes each checksum at the file's URL plus {@code .sha256}.
     * Those of etcd, runc and containerd are from Kubespray's list.
     */
    static final List<Artifact> ARTIFACTS = List.of(
            new Artifact(
                    URI.create(ETCD),
                    "5025b5b24d81a9616b6e284ccd439b9a3df055ef8fdcdc142af3ec8f6a3b3c95",
                    List.of("etcd", "etcdctl", "etcdutl")),
            new Artifact(
                    URI.create(RUNC),
                    "f6ae8efc0fa40079e1475e97cbe9d1bd3f106a28d6af78a11d9f1bd565515e60",
                    List.of("runc")),
            new Artifact(
                    URI.create(CONTAINERD),
                    "9d68969855fbf676cdb8ed758e420fb048d61f984f61de3e53eddfebe484d168",
                    List.of("containerd", "containerd-shim-runc-v2")),
            kubernetes("kube-apiserver", "daef57d947b3f9cf3058e7c9635339ee4a54de7ff2c7d94e0c5721280e088396"),
            kubernetes("kube-controller-manager", "2096d333229562714e9ea683eeb745d36b49e0d48d871a8f64892bf349c9294b"),
            kubernetes("kubelet", "59669fd1233989fda877aa8a785bd56d4c73e739afcd90596c62e0172af2738c"));

    private PinnedReleases() {}

    /** Returns the executables of control machines and of nodes. */
    public static List<String> programs() {
        return ARTIFACTS.stream()
                .flatMap(artifact -> artifact.programs().stream())
                .toList();
    }

    private static Artifact kubernetes(String program, String sha256) {
        return new Artifact(URI.create(KUBERNETES + program), sha256, List.of(program));
    }
}
