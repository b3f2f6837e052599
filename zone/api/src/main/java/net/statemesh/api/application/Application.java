// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import net.statemesh.api.ApiGroup;
import org.jspecify.annotations.Nullable;

/**
 * A set of containers that runs as replicas in a project and is reachable under generated host names. The status is
 * null until the master writes it.
 */
@Group(ApiGroup.GROUP)
@Version(ApiGroup.VERSION)
@ShortNames({"app", "apps"})
@Categories("all")
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Ready",
        jsonPath = ".status.readyReplicas",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Replicas", jsonPath = ".spec.replicas", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "URL", jsonPath = ".status.urls[0]", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Reason",
        jsonPath = ".status.conditions[?(@.type==\"Serving\")].reason",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public class Application extends CustomResource<ApplicationSpec, ApplicationStatus> implements Namespaced {
    private static final long serialVersionUID = 1;

    /**
     * Returns the desired number of replicas, which is 0 if the application is stopped. With autoscaling, this is the
     * autoscaler's last decision, clamped to the current bounds. If the spec has changed since that decision, at least
     * one replica runs, so that a new release of an application that was scaled to zero shows whether it works.
     */
    public int wantedReplicas() {
        Autoscaling autoscaling = getSpec().autoscaling();
        if (getSpec().stopped() || autoscaling == null) {
            return getSpec().stopped() ? 0 : getSpec().replicas();
        }
        Autoscaled decided = state().autoscaled();
        if (decided == null) {
            return autoscaling.bounded(Math.max(1, getSpec().replicas()));
        }
        boolean changedSince = Absent.or(getMetadata().getGeneration(), 0L) > decided.generation();
        return autoscaling.bounded(Math.max(changedSince ? 1 : 0, decided.replicas()));
    }

    /** Returns the status, or an empty one until the master writes it. */
    public ApplicationStatus state() {
        return Absent.or(getStatus(), ApplicationStatus.NONE);
    }

    /** Returns the desired replicas without those that the project's spend limit holds back. */
    public int admittedReplicas() {
        Integer admitted = state().admittedReplicas();
        return admitted == null ? wantedReplicas() : Math.min(admitted, wantedReplicas());
    }

    @Override
    protected @Nullable ApplicationSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable ApplicationStatus initStatus() {
        return null;
    }
}
