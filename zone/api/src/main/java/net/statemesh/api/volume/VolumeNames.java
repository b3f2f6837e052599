// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.time.Duration;
import net.statemesh.api.ApiGroup;

/** The volume names and constants that the master, agent, CLI and volume controller share. */
public final class VolumeNames {
    /** Provisioner and CSI driver. */
    public static final String DRIVER = "block." + ApiGroup.GROUP;

    /** Holds a Secret with the key of each volume. */
    public static final String KEY_NAMESPACE = "statemesh-volumes";

    /** On a cluster: the name of the storage service pods and their service account. */
    public static final String SERVICES = "statemesh-storage";

    /** On a cluster: the name of the controller's pod, service account and Lease. */
    public static final String CONTROLLER = KEY_NAMESPACE;

    /** The ConfigMap in {@link #KEY_NAMESPACE} through which storage services find each other. */
    public static final String DIRECTORY = "directory";

    /** The signer name in the storage services' certificate requests. */
    public static final String SIGNER = ApiGroup.GROUP + "/storage";

    /** The organisation in the controller's certificate. */
    public static final String CONTROLLER_GROUP = "statemesh:volumes";

    /** Annotation of a new claim: {@code VOLUME#SNAPSHOT}, or {@code URL#BACKUP}; the newest verified backup for {@code URL#}. */
    public static final String SOURCE = ApiGroup.GROUP + "/source";

    /** Annotation of a new claim whose source is a folder with backups of several volumes: the name or id of the volume to restore. */
    public static final String SOURCE_VOLUME = ApiGroup.GROUP + "/source-volume";

    /** Annotation of a claim, and of a pod that uses it: the comma-separated nodes that have a volume replica. */
    public static final String COPIES_ON = ApiGroup.GROUP + "/copies-on";

    /**
     * Annotation of a claim: {@code REQUEST=SIZE} overrides an oversized request that Kubernetes does not allow to be
     * lowered.
     */
    public static final String SIZE_INSTEAD = ApiGroup.GROUP + "/size-instead";

    /** Annotation of a claim that is a virtual machine's disk. The target of a live migration may start before it has such a volume. */
    public static final String MIGRATABLE = ApiGroup.GROUP + "/migratable";

    /** Annotation of an unbound claim: the reason. */
    public static final String WAITS_FOR = ApiGroup.GROUP + "/waits-for";

    /** Annotation that marks the default StorageClass. */
    public static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";

    /** How long a deleted volume can be recovered. */
    public static final Duration KEPT = Duration.ofDays(7);

    /** Smaller claims are rounded up to this size, which the file system needs. */
    public static final long MIN_BYTES = 320L << 20;

    public static final long MAX_BYTES = 4L << 40;

    private VolumeNames() {}

    /** Whether StateMesh's block storage provides the volume. */
    public static boolean isOwn(PersistentVolume volume) {
        return volume.getSpec().getCsi() != null
                && DRIVER.equals(volume.getSpec().getCsi().getDriver());
    }

    /** Returns the name of a claim's Volume and PersistentVolume. */
    public static String idOfClaim(String uid) {
        return "pvc-" + uid;
    }
}
