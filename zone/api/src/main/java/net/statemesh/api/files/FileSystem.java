// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.files;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import net.statemesh.api.ApiGroup;
import org.jspecify.annotations.Nullable;

/** A POSIX file system that many replicas can mount at once. Its data is stored in an S3 bucket. */
@Group(ApiGroup.GROUP)
@Version(ApiGroup.VERSION)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Reason", jsonPath = ".status.reason", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public class FileSystem extends CustomResource<FileSystemSpec, FileSystemStatus> implements Namespaced {
    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable FileSystemSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable FileSystemStatus initStatus() {
        return null;
    }
}
