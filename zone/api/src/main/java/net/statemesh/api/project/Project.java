// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import net.statemesh.api.ApiGroup;
import org.jspecify.annotations.Nullable;

/** A cluster-scoped resource that owns the namespace of the same name, with an owner, a quota and network isolation. */
@Group(ApiGroup.GROUP)
@Version(ApiGroup.VERSION)
@ShortNames("proj")
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Profile", jsonPath = ".spec.profile", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Owner", jsonPath = ".spec.owner", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public class Project extends CustomResource<ProjectSpec, ProjectStatus> {
    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable ProjectSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable ProjectStatus initStatus() {
        return null;
    }
}
