// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

/** The Event reasons of Kubernetes' own controllers, which clients expect. */
public final class WorkloadReason {
    public static final String SUCCESSFUL_CREATE = "SuccessfulCreate";
    public static final String SUCCESSFUL_DELETE = "SuccessfulDelete";
    public static final String FAILED_CREATE = "FailedCreate";

    private WorkloadReason() {}
}
