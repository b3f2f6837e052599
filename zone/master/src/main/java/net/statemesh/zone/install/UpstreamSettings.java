// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import java.util.List;

/** What {@link ZoneInstaller#onControlMachines} expects of the upstream servers. */
public final class UpstreamSettings {
    /** Flags of kube-apiserver. The API that records the authors of releases is in beta in Kubernetes 1.34. */
    public static final List<String> API_SERVER_FLAGS = List.of(
            "--feature-gates=MutatingAdmissionPolicy=true",
            "--runtime-config=admissionregistration.k8s.io/v1beta1=true");

    /** The controllers of kube-controller-manager that must be disabled, because the master does their work. */
    public static final List<String> REPLACED_CONTROLLERS = List.of(
            "deployment-controller",
            "replicaset-controller",
            "replicationcontroller-controller",
            "statefulset-controller",
            "daemonset-controller",
            "job-controller",
            "cronjob-controller",
            "ttl-after-finished-controller",
            "horizontal-pod-autoscaler-controller",
            "disruption-controller",
            "taint-eviction-controller");

    private UpstreamSettings() {}
}
