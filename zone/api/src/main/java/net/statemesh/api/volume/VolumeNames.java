// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.time.Duration;
import net.statemesh.api.ApiGroup;

/**
 * The volume names and constants that the master, agent, CLI and volume controller share. A claim is a
 * PersistentVolumeClaim, and a storage service is the process that keeps volume replicas on a node.
 */
public final class VolumeNames {
    /** The name of the CSI driver, and of the provisioner in StorageClasses. */
    public static final String DRIVER = "block." + ApiGroup.GROUP;

    /** The namespace that holds a Secret with the encryption key of each volume. */
    public static final String KEY_NAMESPACE = "statemesh-volumes";

    /**
     * The name of the storage services' DaemonSet and service account, when the zone is installed on an existing
     * Kubernetes cluster.
     */
    public static final String SERVICES = "statemesh-storage";

    /**
     * The name of the volume controller's leader election Lease. When the zone is installed on an existing Kubernetes
     * cluster, it also names the controller's Deployment and service account.
     */
    public static final String CONTROLLER = KEY_NAMESPACE;

    /** The ConfigMap in {@link #KEY_NAMESPACE} through which storage services find each other. */
    public static final String DIRECTORY = "directory";

    /**
     * The key in {@link #DIRECTORY} that lists, one per line, the enrolled nodes that must run their storage service.
     * If it is missing, all of them must.
     */
    public static final String WOKEN_NODES = "woken-nodes";

    /** The signer name in the storage services' certificate requests. */
    public static final String SIGNER = ApiGroup.GROUP + "/storage";

    /** The organization (O) in the volume controller's certificate, which is its RBAC group. */
    public static final String CONTROLLER_GROUP = "statemesh:volumes";

    /**
     * Annotation of a new claim: the data to fill its volume with. {@code VOLUME#SNAPSHOT} names a snapshot by its
     * volume's ID, and {@code URL#BACKUP} names a backup in an S3 folder. If {@code BACKUP} is empty, the newest
     * verified backup is used.
     */
    public static final String SOURCE = ApiGroup.GROUP + "/source";

    /**
     * Annotation of a new claim whose source is a folder with backups of several volumes: the name or id of the volume
     * to restore.
     */
    public static final String SOURCE_VOLUME = ApiGroup.GROUP + "/source-volume";

    /** Annotation of a claim, and of a pod that uses it: the comma-separated nodes that have a volume replica. */
    public static final String COPIES_ON = ApiGroup.GROUP + "/copies-on";

    /**
     * Annotation of a claim: {@code REQUEST=SIZE} makes the volume controller use the smaller {@code SIZE} while the
     * claim requests {@code REQUEST}. It corrects an oversized request, which Kubernetes does not allow to be lowered.
     */
    public static final String SIZE_INSTEAD = ApiGroup.GROUP + "/size-instead";

    /**
     * Annotation of a claim that is a virtual machine's disk. It lets the target pod of a live migration start on a
     * second node while the source pod still uses the volume. Only one node writes at a time.
     */
    public static final String MIGRATABLE = ApiGroup.GROUP + "/migratable";

    /** Annotation of an unbound claim: a message that explains why it is not bound yet. */
    public static final String WAITS_FOR = ApiGroup.GROUP + "/waits-for";

    /** Annotation that marks the default StorageClass. */
    public static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";

    /** Annotation of a PersistentVolume whose project was deleted: when that was, in RFC 3339 format. */
    public static final String ORPHANED_AT = ApiGroup.GROUP + "/orphaned-at";

    /** With this annotation, an administrator has a PersistentVolume with {@link #ORPHANED_AT} destroyed now. */
    public static final String PURGE = ApiGroup.GROUP + "/purge";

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
