// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.probe;

/** The kinds of Kubernetes probes. */
public enum ProbeKind {
    /** Decides whether the container has started. The other probes wait for it. */
    STARTUP,
    /** Decides whether the container is restarted. */
    LIVENESS,
    /** Decides whether the container receives traffic. */
    READINESS
}
