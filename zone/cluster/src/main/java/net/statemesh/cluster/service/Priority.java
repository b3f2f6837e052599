// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.service;

/**
 * The share of a busy machine's CPUs that a service gets. The nice value applies among the processes of one cgroup, and
 * the weight among the units of {@code statemesh.slice}.
 */
public enum Priority {
    /** The service needs little CPU time, but the zone gives up on a machine where it runs late. */
    LIVENESS(-10, 1_000),

    /** The service is in the path of customers' disk requests. */
    STORAGE(-5, 300);

    final int niceness;
    final int cpuWeight;

    Priority(int niceness, int cpuWeight) {
        this.niceness = niceness;
        this.cpuWeight = cpuWeight;
    }
}
