// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.time.Duration;
import net.statemesh.api.ApiGroup;

/** What master, agent, command line and the controller of volumes agree on. */
public final class VolumeNames {
    /** Provisioner and CSI driver. */
    public static final String DRIVER = "block." + ApiGroup.GROUP;

    /** Holds a Secret with the key of each volume. */
    public static final String KEY_NAMESPACE = "statemesh-volumes";

    /** On a cluster: the pods of the storage services, and their account. */
    public static final String SERVICES = "statemesh-storage";

    /** On a cluster: the controller's pod, its account and its Lease. */
    public static final String CONTROLLER = KEY_NAMESPACE;

    /** The ConfigMap beside the keys that tells storage services whom to turn to. */
    public static final String DIRECTORY = "directory";

    /** Whom storage services ask for their certificates. */
    public static final String SIGNER = ApiGroup.GROUP + "/storage";

    /** The organisation in the controller's certificate. */
    public static final String CONTROLLER_GROUP = "statemesh:volumes";

    /** Annotation of a new claim: {@code VOLUME#SNAPSHOT}, or {@code URL#BACKUP}; the newest verified backup for {@code URL#}. */
    public static final String SOURCE = ApiGroup.GROUP + "/source";

    /** Annotation of a new claim whose source is a folder with backups of several volumes: the name or id of the volume to restore. */
    public static final String SOURCE_VOLUME = ApiGroup.GROUP + "/source-volume";

    /** Annotation of a claim, and of a replica that uses it: nodes with a copy, with commas between. */
    public static final String COPIES_ON = ApiGroup.GROUP + "/copies-on";

    /** Annotation of a claim that has asked for too much, where Kubernetes lets nobody take that back: {@code REQUEST=SIZE}, the size that counts for it. */
    public static final String SIZE_INSTEAD = ApiGroup.GROUP + "/size-instead";

    /** Annotation of a claim that is a virtual machine's disk. The target of a live migration may start before it has such a volume. */
    public static final String MIGRATABLE = ApiGroup.GROUP + "/migratable";

    /** Annotation of a claim that is not bound: why. */
    public static final String WAITS_FOR = ApiGroup.GROUP + "/waits-for";

    /** Annotation of the StorageClass for claims that name none. */
    public static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";

    /** How long a deleted volume can be brought back. */
    public static final Duration KEPT = Duration.ofDays(7);

    /** Smaller claims get this much: the file system needs it. */
    public static final long MIN_BYTES = 320L << 20;

    public static final long MAX_BYTES = 4L << 40;

    private VolumeNames() {}

    /** Whether StateMesh's own storage keeps it. */
    public static boolean isOwn(PersistentVolume volume) {
        return volume.getSpec().getCsi() != null
                && DRIVER.equals(volume.getSpec().getCsi().getDriver());
    }

    /** The name of the Volume and of the PersistentVolume that are made for a claim. */
    public static String idOfClaim(String uid) {
        return "pvc-" + uid;
    }
}
