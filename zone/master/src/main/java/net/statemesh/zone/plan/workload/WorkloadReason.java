// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

/** Reasons that Kubernetes' own controllers give, and that its clients look for. */
public final class WorkloadReason {
    public static final String SUCCESSFUL_CREATE = "SuccessfulCreate";
    public static final String SUCCESSFUL_DELETE = "SuccessfulDelete";
    public static final String FAILED_CREATE = "FailedCreate";

    private WorkloadReason() {}
}
