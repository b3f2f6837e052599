// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.deleted;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Duration;
import java.util.HexFormat;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.volume.VolumeNames;
import org.jspecify.annotations.Nullable;

/**
 * A bucket, a file system or a database that was deleted, and whose data the zone keeps for {@link #KEPT}. The master
 * creates it before the deleted resource disappears, and deletes it once the store is restored or erased. A store that
 * never held data gets none.
 */
@Group(ApiGroup.GROUP)
@Version(ApiGroup.VERSION)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public class DeletedStore extends CustomResource<DeletedStoreSpec, DeletedStoreStatus> implements Namespaced {
    public static final Duration KEPT = VolumeNames.KEPT;

    /**
     * Annotation of a restored resource: the name of its DeletedStore. While that exists, the resource may lack its
     * status, and its controller leaves it alone.
     */
    public static final String RESTORED_FROM = ApiGroup.GROUP + "/restored-from";

    private static final long serialVersionUID = 1;

    /** Returns the name of the DeletedStore that the resource with this UID gets. */
    public static String nameOf(StoreKind kind, String name, String uid) {
        return kind.word() + "-" + name + "-" + HexFormat.of().formatHex(Hostnames.digest(uid), 0, 4);
    }

    public static String nameOf(HasMetadata store) {
        return nameOf(
                StoreKind.of(store),
                store.getMetadata().getName(),
                store.getMetadata().getUid());
    }

    public String name() {
        return getMetadata().getName();
    }

    @Override
    protected DeletedStoreSpec initSpec() {
        return DeletedStoreSpec.KEEP;
    }

    @Override
    protected @Nullable DeletedStoreStatus initStatus() {
        return null;
    }
}
