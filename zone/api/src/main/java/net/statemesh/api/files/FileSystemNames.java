// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.UUID;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;

/**
 * The names of the objects that make up a file system. Its data is in an S3 bucket, and its directories and locks are
 * in a metadata service, which runs as an Application.
 */
public final class FileSystemNames {
    /** The CSI driver. */
    public static final String DRIVER = "files." + ApiGroup.GROUP;

    /** Marks the objects of a file system. The value is its name. */
    public static final String LABEL = ApiGroup.GROUP + "/file-system";

    /**
     * Annotation of a file system that was created for a PersistentVolumeClaim other than a {@link #sharedClaim}. The
     * value is the claim's name, and the claim's storage request is the file system's quota.
     */
    public static final String CLAIM = ApiGroup.GROUP + "/claim";

    /** The longest file system name. It leaves space for the prefix that {@link #service} adds to name a Bucket. */
    public static final int MAX_LENGTH = 32;

    /** This constant and the next four name the entries of {@link #keysSecret}. */
    public static final String PASSPHRASE = "passphrase";

    public static final String ACCESS_KEY = "AWS_ACCESS_KEY_ID";
    public static final String SECRET_KEY = "AWS_SECRET_ACCESS_KEY";
    public static final String SESSION_TOKEN = "AWS_SESSION_TOKEN";
    public static final String CA_BUNDLE = "ca.crt";

    /** The entry of {@link #mountSecret} with the bucket's URL, its keys and the passphrase. */
    public static final String ACCESS = "access.json";

    /**
     * The entry of {@link #mountSecret} with the metadata service's {@code HOST:PORT}. It is absent if the file system
     * only shows a bucket's existing objects, which needs no such service.
     */
    public static final String SERVICE = "service";

    /** The name of the metadata volume within the service's Application. */
    public static final String METADATA_VOLUME = "metadata";

    private static final String SHARED_CLAIM = "shared.";
    private static final String PERSISTENT_VOLUME = "files-";

    private FileSystemNames() {}

    /** Returns the name of the metadata service's Application, and of the Bucket if the zone stores the data. */
    public static String service(String fileSystem) {
        return "files-" + fileSystem;
    }

    public static String metadataClaim(String fileSystem) {
        return service(fileSystem) + "-" + METADATA_VOLUME;
    }

    /**
     * Returns the name of the Secret with the passphrase and the keys of a customer's bucket. The owner provides it, or
     * the master generates the passphrase for a new file system in the zone's storage. It is not garbage-collected with
     * the file system, but {@code files delete} may remove it.
     */
    public static String keysSecret(String fileSystem) {
        return "files." + fileSystem;
    }

    /** Returns the Secret that the master derives for the metadata service and for nodes. */
    public static String mountSecret(String fileSystem) {
        return keysSecret(fileSystem) + ".mount";
    }

    /**
     * Returns the name of the claim through which Applications mount a file system. It has a dot, so it cannot collide
     * with the claims of their volumes.
     */
    public static String sharedClaim(String fileSystem) {
        return SHARED_CLAIM + fileSystem;
    }

    public static boolean isSharedClaim(String claim) {
        return claim.startsWith(SHARED_CLAIM);
    }

    /** Returns the name of the PersistentVolume to which a claim for a file system is bound. */
    public static String persistentVolume(String claimUid) {
        return PERSISTENT_VOLUME + claimUid;
    }

    /**
     * Whether a claim is a {@link #sharedClaim} or is bound to a file system. {@code volumeName} is empty for an
     * unbound claim.
     */
    public static boolean isFileSystemClaim(String claim, String volumeName) {
        return isSharedClaim(claim) || volumeName.startsWith(PERSISTENT_VOLUME);
    }

    /** Whether a claim with these access modes gets a file system instead of a volume. */
    public static boolean serves(List<String> accessModes) {
        return accessModes.contains("ReadWriteMany") || accessModes.contains("ReadOnlyMany");
    }

    /** Returns the name of the file system that a ReadWriteMany or ReadOnlyMany claim gets. */
    public static String ofClaim(String claim) {
        String name = isSharedClaim(claim) ? claim.substring(SHARED_CLAIM.length()) : claim;
        if (name.contains(".")) {
            // The digest keeps the claims a.b and a-b apart.
            name = name.replace('.', '-') + "-"
                    + UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString().substring(0, 8);
        }
        return Hostnames.shortened(name, MAX_LENGTH);
    }
}
