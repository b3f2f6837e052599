// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import net.statemesh.api.ApiGroup;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots, backups and health of a PersistentVolumeClaim of StateMesh's storage classes. It has the name of its
 * PersistentVolume, and outlives the claim by a week unless {@code spec.purge} is set. The volume controller creates it
 * and writes its status.
 */
@Group(ApiGroup.GROUP)
@Version(ApiGroup.VERSION)
@AdditionalPrinterColumn(name = "Claim", jsonPath = ".status.claim", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public class Volume extends CustomResource<VolumeSpec, VolumeStatus> implements Namespaced {
    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable VolumeSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable VolumeStatus initStatus() {
        return null;
    }
}
